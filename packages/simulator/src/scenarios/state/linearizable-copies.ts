/** Copies of one key, as `quorate get` asks for them, from peers whose replicas are out of date (S4). */
import type { CopyChunk } from '@quorate/cluster'
import { SnapshotReader } from '@quorate/replicated-state'
import { Stage } from '../../auto/stage.ts'
import type { SimulatedPeer } from '../../peer.ts'
import { dispatch } from '../../process-run.ts'
import type { Scenario } from '../scenario.ts'
import type { Script } from '../script.ts'

const path = '/a/1'

function versionIn({ bytes }: CopyChunk): number {
  const reader = new SnapshotReader([bytes], 100, undefined)
  while (!reader.isDone) reader.work()
  return reader.result?.tree.get(path)?.version ?? 0
}

/**
 * Returns a function that asks for a copy; its result tells whether that has arrived. The copy must have
 * the newest version that any peer had applied before the request.
 */
function copier(script: Script, asker: SimulatedPeer, server: SimulatedPeer): () => () => boolean {
  let lastId = 0
  return () => {
    const id = ++lastId
    const versions = script.peers.map((one) => script.of(one).state.tree.get(path)?.version ?? 0)
    const newest = Math.max(...versions)
    let version: number | undefined
    script.simulation.watch({
      onNotice: (_, notice) => {
        if (notice.type !== 'copy-answer' || notice.id !== id || notice.chunk === undefined) return
        version = versionIn(notice.chunk)
        if (version >= newest) return
        script.simulation.report('S4', `a copy has version ${version} of ${path}, after ${newest}`)
      },
    })
    const scope = { paths: [path], depth: 'key' as const }
    const range = { peer: server.id, copy: id, offset: 0, scope, isLinearizable: true }
    dispatch(script.runOf(asker), { type: 'ask-copy', id, range })
    return () => version !== undefined
  }
}

export const copyAtDeposedLeader: Scenario = {
  name: 'a deposed leader sends no linearizable copy until it has caught up',
  run: (begin) => {
    const script = begin()
    const { leader, others } = script.bootstrap()
    const ask = copier(script, others[0], leader)
    script.checkWrite(leader, path)
    script.until('the leader sends a copy', ask(), 1_000)
    // Only requests for copies still reach it, so it does not learn of the next term.
    const held = script.hold({ to: leader, when: () => true })
    script.failover(leader, 5_000)
    script.checkWrite(others[1], path)
    const hasArrived = ask()
    script.run(1_000)
    script.check(!hasArrived(), 'the copy waits')
    held.drop()
    script.until('the copy arrives', hasArrived, 3_000)
    script.conclude()
  },
}

export const copyAtLaggingVoter: Scenario = {
  name: 'a lagging voter sends each linearizable copy only after a read of its own',
  run: (begin) => {
    const script = begin()
    const { leader, others } = script.bootstrap()
    const [lagging, asker] = others
    const ask = copier(script, asker, lagging)
    script.checkWrite(leader, path)
    script.until('the voter sends a copy', ask(), 1_000)
    const replies = script.hold({ to: lagging, when: 'read-reply' })
    const hasFirst = ask()
    script.until('the first copy has its read index', () => replies.count > 0, 1_000)
    const appends = script.hold({ to: lagging, when: 'append' })
    script.checkWrite(leader, path)
    const hasSecond = ask()
    script.run(30)
    replies.release()
    script.until('the first copy arrives', hasFirst, 100)
    script.run(500)
    script.check(!hasSecond(), 'the second copy waits for the write')
    appends.release()
    script.until('the second copy arrives', hasSecond, 1_000)
    script.conclude()
  },
}

export const copyBesideReplacement: Scenario = {
  name: 'a leader that returns beside its replacement sends no linearizable copy',
  run: (begin) => {
    const stage = new Stage(begin, { replicas: 2, store: 'durable' })
    const { script, list, replicas } = stage
    for (const peer of replicas) peer.crash({ losesPower: true })
    stage.delist(...replicas)
    const replacement = stage.run.orchestrator.add()
    script.until('the replacement leads', () => stage.leads(replacement), 20_000)
    stage.delist(replacement)
    script.run(20_000)
    stage.freeze([replacement], [])
    script.world.after(2_000, () => list.wrongLists.clear())
    stage.relist(...replicas)
    for (const peer of replicas) peer.start()
    const isElected = (peer: SimulatedPeer) => script.of(peer).state.leading?.isReady === true
    script.until('a returned replica is elected', () => replicas.some(isElected), 5_000)
    script.run(1_000)
    const leader = replicas.find(isElected) as SimulatedPeer
    const ask = copier(script, replicas.find((peer) => peer !== leader) as SimulatedPeer, leader)
    const hasArrived = ask()
    script.run(500)
    script.check(stage.leads(replacement), 'the replacement still leads')
    script.check(!hasArrived(), 'no copy arrives')
    script.until('it has a session', () => script.runOf(leader).host.isSessionHeld, 30_000)
    script.until('a later copy arrives', ask(), 1_000)
  },
}
