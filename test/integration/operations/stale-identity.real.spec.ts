/**
 * One identity with two histories: a directory was restored, or a copy of it has run. The other
 * peers ignore a peer that has less than its identity has promised, so it must report why.
 */
import assert from 'node:assert/strict'
import { cp, mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createPeer, stopAll, uniqueCluster } from '@quorate/test-support/peers'
import { PeerProcess } from '@quorate/test-support/processes/peer-process'
import { until, within } from '@quorate/test-support/until'
import type { Peer } from 'quorate'
import { envOf, start } from '../command/run.ts'
import { ofLoad, outcomeOf, problemOf } from '../doctor/doctor.ts'

describe('a peer whose identity has been used elsewhere since', function () {
  this.timeout(60_000)
  let root: string
  let cluster: string
  let others: Peer[]

  const optionsOf = (directory: string, adopt = false) => ({
    cluster,
    name: directory,
    bootstrap: { expect: 3 },
    storage: { directory: join(root, directory), adopt },
  })

  /** Waits until the leader has heard from it. */
  async function run(directory: string, adopt?: boolean): Promise<void> {
    const peer = await createPeer(optionsOf(directory, adopt))
    await until('it answers its leader', () => peer.leader !== undefined)
    await peer.stop()
  }

  beforeEach(async () => {
    root = await mkdtemp(join(tmpdir(), 'quorate-overtaken-'))
    cluster = uniqueCluster('overtaken')
    const peers = await Promise.all(['a', 'b', 'c'].map((name) => createPeer(optionsOf(name))))
    await within('they bootstrap a cluster', Promise.all(peers.map((peer) => peer.ready())))
    await peers.pop()?.stop()
    others = peers
    await cp(join(root, 'c'), join(root, 'copy'), { recursive: true })
  })

  afterEach(async () => {
    await stopAll(others)
    await rm(root, { recursive: true, force: true })
  })

  it('reports it when started on a restored old directory', async () => {
    await run('c')
    await run('c')
    const peer = await createPeer(optionsOf('copy', true))
    const refused = new Promise<string>((resolve) => {
      peer.on('refused', ({ reason }) => resolve(reason))
    })
    const reason = await within('it learns why it is refused', refused)
    await peer.stop()
    assert.match(reason, /start 2 of its identity, and others have heard start 3/)
  })

  it('is named by doctor, which blames no firewall', async () => {
    await run('c')
    await run('c')
    const peer = await createPeer(optionsOf('copy', true))
    others.push(peer)
    await until('the others report it', async () =>
      (await others[0].reports()).some(({ report }) => report?.refusals),
    )
    const outcome = await outcomeOf(start(envOf(others[0]), ['doctor', '--json', '--skip', ofLoad]))
    assert.match(outcome.problems[0].problem, /is refused by .* restored from a snapshot/)
    assert.match(
      problemOf(outcome, 'disks', [outcome.problems[0].peers[0].name]),
      /empty directory/,
    )
    assert.doesNotMatch(JSON.stringify(outcome), /blocked|restart each/)
  })

  it('reports it in the original process, if a copy ran while that was paused', async () => {
    const first = await PeerProcess.start(optionsOf('c'))
    try {
      await within('it takes part', first.ask('ready'))
      first.signal('SIGSTOP')
      await until('it is declared dead', () =>
        others.every((peer) => peer.members.get(first.id)?.status === 'dead'),
      )
      await run('copy', true)
      await run('copy')
      first.signal('SIGCONT')
      const { payload } = await until('it learns why it is refused', () =>
        first.events.find(({ type }) => type === 'refused'),
      )
      assert.match(payload.reason ?? '', /start 2 of its identity, and others have heard start 3/)
    } finally {
      await first.kill()
    }
  })
})
