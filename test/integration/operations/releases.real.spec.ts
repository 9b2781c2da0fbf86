/** A rolling restart onto a release that is incompatible with the previous one. */
import assert from 'node:assert/strict'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { monotonicMs } from '@quorate/test-support/monotonic'
import { bytes, uniqueCluster } from '@quorate/test-support/peers'
import { leaderAmong, PeerProcess } from '@quorate/test-support/processes/peer-process'
import { until, within } from '@quorate/test-support/until'
import type { PeerOptions } from 'quorate'

const preload = new URL('later-release.ts', import.meta.url)
const laterRelease = ['env', 'NODE_NO_WARNINGS=1', `NODE_OPTIONS=--import=${preload}`]

describe('an incompatible release', function () {
  this.timeout(120_000)
  let root: string
  let peers: PeerProcess[] = []

  beforeEach(() => {
    root = mkdtempSync(join(tmpdir(), 'quorate-releases-'))
    peers = []
  })

  afterEach(async () => {
    await Promise.all(peers.map((peer) => peer.kill()))
    rmSync(root, { recursive: true, force: true })
  })

  async function foundOf(options: PeerOptions): Promise<void> {
    const each = [1, 2, 3].map((i) => PeerProcess.start(optionsOf(options, i)))
    peers = await Promise.all(each)
    await within('they bootstrap a cluster', Promise.all(peers.map((peer) => peer.ask('ready'))))
  }

  function optionsOf(options: PeerOptions, i: number): PeerOptions {
    const directory = join(root, `p${i}`)
    const isDurable = options.storage !== undefined
    return { ...options, name: `p${i}`, ...(isDurable ? { storage: { directory } } : {}) }
  }

  async function replace(place: number, options: PeerOptions): Promise<PeerProcess> {
    await peers[place]?.stop()
    const later = await PeerProcess.start(optionsOf(options, place + 1), laterRelease)
    peers[place] = later
    return later
  }

  it('takes over once two of three disk-backed voters run it, and has every write', async () => {
    const cluster = uniqueCluster('releases')
    const options = { cluster, bootstrap: { expect: 3 }, storage: { directory: root } }
    await foundOf(options)
    const [first, second, third] = peers as [PeerProcess, PeerProcess, PeerProcess]
    await first.ask('state.set', '/by/all', bytes('x'))
    const laterFirst = await replace(0, options)
    await within('two are left', third.ask('state.set', '/by/two', bytes('x')))
    await until('it is refused', () => isRefused(laterFirst))
    const laterSecond = await replace(1, options)
    assert.notEqual(laterSecond, second)
    await within('two are enough', laterSecond.ask('state.set', '/by/later', bytes('x')), 20_000)
    const laterThird = await replace(2, options)
    await within('all are back', Promise.all(peers.map((peer) => peer.ask('ready'))), 20_000)
    await leaderAmong(peers)
    const { names } = await laterThird.ask<{ names: string[] }>('state.children', '/by')
    assert.deepEqual(names, ['all', 'later', 'two'])
  })

  it('bootstraps no second in-memory cluster while a peer of the first remains', async () => {
    const options = { cluster: uniqueCluster('releases'), bootstrap: { expect: 2 } }
    const begun = monotonicMs()
    await foundOf(options)
    const foundingMs = monotonicMs() - begun
    const last = peers[2] as PeerProcess
    const later = [await replace(0, options), await replace(1, options)]
    await until('both are refused', () => later.every(isRefused))
    const since = monotonicMs()
    while (monotonicMs() < since + 2 * foundingMs) await last.ask('state.set', '/alone', bytes('x'))
    for (const each of later) assert.equal(await each.leader(), undefined)
    await last.stop()
    await leaderAmong(later, 20_000)
  })
})

function isRefused({ events }: PeerProcess): boolean {
  const isOfRelease = (reason = '') =>
    reason.includes('runs a release that is incompatible with this one')
  return events.some(({ type, payload }) => type === 'refused' && isOfRelease(payload.reason))
}
