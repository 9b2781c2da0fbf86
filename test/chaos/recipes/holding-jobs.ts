/** Jobs that briefly hold an election, read-write lock, semaphore, double barrier or shards. */
import { randomInt } from 'node:crypto'
import {
  doubleBarrier,
  leaderElection,
  type OwnedShard,
  readWriteLock,
  semaphore,
  shards,
} from '@quorate/recipes'
import type { ProcessContext } from '../process.ts'
import { participants, permits, type Report, shardCount } from './fact.ts'
import { Job, pause } from './job.ts'

export async function campaign(processContext: ProcessContext<Report>): Promise<void> {
  const job = new Job(processContext, 'election')
  const election = leaderElection(job.peer, 'job')
  await job.repeat(async () => {
    const leadership = await election.campaign({ signal: job.rest })
    await job.hold(leadership, 'leader', leadership.fencingToken)
    await leadership.resign()
  })
}

export async function readAndWrite(processContext: ProcessContext<Report>): Promise<void> {
  const job = new Job(processContext, 'read-write')
  const rw = readWriteLock(job.peer, 'contended')
  await job.repeat(async () => {
    const way = randomInt(3) === 0 ? 'write' : 'read'
    const held = await rw[way].acquire({ signal: job.rest })
    await job.hold(held, way, held.fencingToken)
    await held.release()
  })
}

export async function takePermits(processContext: ProcessContext<Report>): Promise<void> {
  const job = new Job(processContext, 'semaphore')
  const contended = semaphore(job.peer, 'contended', { permits })
  await job.repeat(async () => {
    const held = await contended.acquire({ signal: job.rest })
    await job.hold(held, 'permit', held.fencingToken)
    await held.release()
  })
}

export async function meet(processContext: ProcessContext<Report>): Promise<void> {
  const job = new Job(processContext, 'double-barrier')
  // The sabotage makes the barrier open too early.
  const count = processContext.made.sabotage === undefined ? participants : participants - 1
  const gate = doubleBarrier(job.peer, 'round', { count })
  await job.repeat(async () => {
    // The checker assumes that a worker's previous key is gone when its next call begins.
    await untilNoKeyBelow(job, '/recipes/double-barriers/round')
    // Some calls time out, so that rounds open while a participant withdraws.
    const patience = randomInt(4) === 0 ? [AbortSignal.timeout(randomInt(1, 100))] : []
    const enter = () => gate.enter({ signal: AbortSignal.any([job.rest, ...patience]) })
    const one = await job.call('enter', enter, ({ round }) => round)
    if (one === undefined) return
    await job.hold(one, one.round)
    await one.leave({ signal: job.rest })
  })
}

/** Resolves when the peer owns no key in the folder, and its earlier writes are applied. */
async function untilNoKeyBelow({ peer, rest, worker }: Job, folder: string): Promise<void> {
  // A read may overtake a pending write, but another write does not.
  await peer.state.set(`/flushes/${worker}`, new Uint8Array(), { signal: rest })
  for (;;) {
    const { names } = await peer.state.children(folder, { signal: rest })
    if (names.every((name) => peer.state.ownerOf(`${folder}/${name}`) !== peer.id)) return
    await pause(5, 25)
  }
}

/** Joins and leaves again and again, so that shards are moving when a fault begins. */
export async function ownShards(processContext: ProcessContext<Report>): Promise<void> {
  const job = new Job(processContext, 'shards')
  const { run } = shards(job.peer, 'work', { count: shardCount })
  // A hold that has begun goes on after the signal, so a shard that moved early would be noticed.
  const work = async (owned: OwnedShard) => {
    while (!owned.signal.aborted) await job.hold(owned, `shard ${owned.shard}`, owned.fencingToken)
  }
  await job.repeat(async () => {
    const leave = new AbortController()
    const signal = AbortSignal.any([job.rest, leave.signal])
    void pause(1_000, 4_000).then(() => leave.abort())
    await run(work, { signal }).catch((error) => {
      if (error !== signal.reason) throw error
    })
  })
}
