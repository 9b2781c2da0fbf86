/** The command against a cluster whose store takes long to copy, because the test holds the copy back. */
import assert from 'node:assert/strict'
import {
  bootstrapPeers,
  bytes,
  leaderOf,
  stopAll,
  uniqueCluster,
} from '@quorate/test-support/peers'
import { until } from '@quorate/test-support/until'
import type { Peer } from 'quorate'
import { lock } from 'quorate/recipes'
import { envOf, run, start } from './run.ts'

type Message = { type: string; previousIndex?: number; scope?: string }
type Traffic = { type: string; from: string; to: string; message: Message }

/** The peer's state machine, from the map that all copies of the package share. */
function machineOf(peer: Peer): { step: (input: Traffic, now: number) => Traffic[] } {
  return Reflect.get(globalThis, Symbol.for('quorate.internals')).get(peer).nodes.view.state
}

describe('The command, with a store that takes long to copy', function () {
  this.timeout(180_000)
  let peers: Peer[]
  let peer: Peer
  let isHeldBack = true
  /** The commands that have asked for the log. */
  const copiers = new Set<string>()

  /** The peer sends a command only the first message of the log, until the copy is released. */
  function holdBackCopies(voter: Peer): void {
    const state = machineOf(voter)
    const { step } = state
    const isCommand = (id: string) => peers.every((one) => one.id !== id)
    state.step = (input, now) => {
      const isFollow =
        input.type === 'message' && input.message.type === 'follow' && !input.message.scope
      if (isFollow && isCommand(input.from)) copiers.add(input.from)
      return step.call(state, input, now).filter((effect) => {
        if (!isHeldBack || effect.type !== 'send' || !isCommand(effect.to)) return true
        return effect.message.type !== 'append' || effect.message.previousIndex === 0
      })
    }
  }

  async function json(...args: string[]) {
    const { code, stdout, stderr } = await run(peer, ...args, '--json')
    assert.deepEqual({ code, stderr }, { code: 0, stderr: '' })
    return JSON.parse(stdout)
  }

  before(async () => {
    // Without a log, the command never learns this timing. It also keeps the leader on a busy machine.
    peers = await bootstrapPeers(3, { cluster: uniqueCluster('large-store'), timing: 'wan' })
    peer = peers[0] as Peer
    for (let i = 0; i < 8; i++) await peer.state.set(`/large/${i}`, new Uint8Array(256 * 1_024))
    await peer.state.set('/quorate/restore', bytes('unfinished'))
    peers.forEach(holdBackCopies)
  })

  after(() => stopAll(peers))

  it('shows the status, members, voters and clusters without asking for the log', async () => {
    const status = await json('status')
    const members = await json('members')
    const voters = await json('voters')
    const clusters = await json('keep')
    const recovery = await run(peer, 'recover')
    const { cluster, log, store, votersWanted } = peer.inspect()
    const named = peer.quorum.voters.map(({ id, name }) => ({ id, name }))
    assert.deepEqual(status, {
      cluster,
      leader: status.leader,
      quorum: { isAvailable: true, areVotersKnown: true, voters: named, missing: [] },
      votersWanted,
      members: status.members,
      revision: log.revision,
      store: { keys: store.keys, bytes: store.bytes, maxBytes: store.bytesAtMost },
      isRestoring: true,
      outage: null,
      lifelines: status.lifelines,
    })
    assert.ok(status.members >= 3 && named.some(({ name }) => name === status.leader.name))
    const roles = members.map(({ role }: { role: string }) => role)
    assert.deepEqual(roles.slice(0, 3), ['leader', 'voter', 'voter'])
    assert.deepEqual([voters.target, voters.voters.length], [votersWanted, 3])
    assert.deepEqual([clusters.length, clusters[0].id], [1, cluster.id])
    assert.equal(recovery.code, 5, recovery.stderr)
    assert.equal(copiers.size, 0)
  })

  it('transfers the leadership without asking for the log', async () => {
    const leader = await leaderOf(peers)
    const { term } = leader
    const { id, name } = peers.find((one) => one !== leader) as Peer
    const result = await json('transfer', name)
    assert.deepEqual(result.leader, { id, name })
    assert.ok(result.term > term)
    assert.equal(copiers.size, 0)
  })

  it('reads a key, a folder and the locks without asking for the log', async () => {
    assert.equal((await json('get', '/large/3')).size, 256 * 1_024)
    assert.deepEqual(await json('ls'), [
      { path: '/large', kind: 'folder' },
      { path: '/quorate', kind: 'folder' },
    ])
    const { code, stderr } = await run(peer, 'get', '/large')
    assert.equal(code, 4)
    assert.match(stderr, /there is no key \/large; there are keys below it/)
    assert.deepEqual(await json('locks'), [])
    assert.equal(copiers.size, 0)
  })

  it('sets and deletes a key without asking for the log', async () => {
    const { revision } = await json('set', '/large/new', 'on')
    assert.equal((await peer.state.get('/large/new'))?.revision, revision)
    assert.match((await run(peer, 'delete', '/large')).stderr, /there are keys below it/)
    await json('delete', '/large/new')
    assert.equal(await peer.state.get('/large/new'), undefined)
    assert.equal(copiers.size, 0)
  })

  it('waits for a lock through a change of leader, and loses it, without asking for the log', async () => {
    const named = lock(peer, 'cron')
    const held = await named.acquire()
    const busy = await run(peer, 'lock', 'cron', '--try', '--', 'true')
    assert.deepEqual([busy.code, busy.stderr.includes(`held by ${peer.name}`)], [75, true])
    const script = 'echo token $QUORATE_FENCING_TOKEN >&2; sleep 60'
    const waiter = start(envOf(peer), ['lock', 'cron', '--', 'sh', '-c', script])
    await until('the command waits', async () => (await named.queue()).length === 2, 60_000)
    const leader = await leaderOf(peers)
    await leader.transferLeadership(peers.find((one) => one !== leader).id)
    await held.release()
    await waiter.prints(/token \d+/)
    await named.forceRelease()
    const { code, stderr } = await waiter.done
    assert.equal(code, 76, stderr)
    assert.ok(BigInt(/token (\d+)/.exec(stderr)[1]) > held.fencingToken)
    assert.equal(copiers.size, 0)
  })

  it('shows the progress of a copy on stderr', async () => {
    const release = start(envOf(peer), ['release', 'cron'])
    await release.prints(/Copying the store: \d+ of \d+ log entries \(\d+%\)\n/)
    isHeldBack = false
    assert.equal((await release.done).code, 4)
  })
})
