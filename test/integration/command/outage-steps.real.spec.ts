/** The only voter has `expect: 1`, with which it would start a second cluster after a recovery. */
import assert from 'node:assert/strict'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { transport } from '@quorate/test-support/each-transport'
import { createPeer, stopAll, uniqueCluster } from '@quorate/test-support/peers'
import { PeerProcess } from '@quorate/test-support/processes/peer-process'
import { timeScale, until } from '@quorate/test-support/until'
import { logger } from '../dashboard/outage-fixture.ts'
import { run } from './run.ts'
import { checkOneCluster, follow, moveAway } from './steps.ts'

const bootstrap = { expect: 1 }

describe('The steps that status and recover print lead to one cluster', function () {
  this.timeout(90_000)
  const peers = []
  let root: string
  let cluster: string
  let hasDisks: boolean
  let voter: PeerProcess

  const optionsOf = (name, seed = peers[0]) => ({
    cluster,
    name,
    transport,
    timing: { sessionTimeoutMs: 2_500 },
    storage: hasDisks ? join(root, name) : undefined,
    discovery: { lan: false, seeds: seed ? [seed.address] : [] },
  })
  const start = async (options) => peers.push(await createPeer({ ...options, logger }))
  // Each command waits this long for a quorum, and must find the survivor meanwhile.
  const quorate = (...words) => run(peers[0], ...words, '--timeout', `${3 * timeScale}s`)

  /** Returns what `status` prints then. */
  async function killVoter() {
    voter = await PeerProcess.start({ ...optionsOf('a'), bootstrap })
    await start(optionsOf('b', voter))
    await peers[0].state.text.set('/kept', '')
    await voter.kill()
    const isAlone = () => !peers[0].leader && peers[0].members.get(voter.id)?.status === 'dead'
    await until('the survivor is alone', isAlone, 30_000)
    return (await quorate('status')).stdout
  }

  async function recover(steps) {
    const { code, stderr } = await quorate('recover', 'b', '--accept-data-loss')
    assert.equal(code, 0, stderr)
    await follow(stderr, steps)
    await checkOneCluster(peers)
    assert.ok(await peers[1].state.get('/kept'))
  }

  beforeEach(() => {
    root = mkdtempSync(join(tmpdir(), 'quorate-steps-'))
    cluster = uniqueCluster('steps')
    hasDisks = false
  })

  afterEach(async () => {
    await Promise.all([stopAll(peers.splice(0)), voter?.kill()])
    rmSync(root, { recursive: true, force: true })
  })

  it('by a recovery from a disk', async () => {
    hasDisks = true
    assert.match(await killVoter(), /lost for good, .* stay stopped, .*`quorate recover b`/)
    await recover({
      'rename its storage directory': () => moveAway(join(root, 'a')),
      'start it on an empty directory, without `bootstrap: { expect: 1 }`. Do the same for peers that are down':
        () => start(optionsOf('a')),
    })
  })

  it('by a recovery from memory', async () => {
    assert.match(await killVoter(), /To keep the data, .* stay stopped, .*`quorate recover b`/)
    await recover({
      'Restart every other peer, without `bootstrap: { expect: 1 }`': () => start(optionsOf('a')),
    })
  })

  it('by a restart of all peers in memory', async () => {
    assert.match(await killVoter(), /To start with an empty cluster instead, restart all peers/)
    await stopAll(peers.splice(0))
    await start({ ...optionsOf('a'), bootstrap })
    await start(optionsOf('b'))
    await checkOneCluster(peers)
  })
})
