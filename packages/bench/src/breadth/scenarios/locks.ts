/** The recipes whose callers wait for each other, and the file that checks their tokens. */
import { join } from 'node:path'
import {
  barrier,
  doubleBarrier,
  leaderElection,
  lock,
  rateLimiter,
  readFenced,
  readWriteLock,
  semaphore,
  writeFenced,
} from 'quorate/recipes'
import { each, type Scenario, type Stage, times } from '../scenario.ts'

const nothing = () => {}

async function names({ peer, n, id, directory, step }: Stage) {
  const named = (i: number) => lock(peer, `${id}-${i}`)
  const held = []
  await step('acquire', 10, () => each(n, async (i) => held.push(await named(i).acquire())))
  await step('a busy tryRun of each', 10, { other: () => each(n, (i) => named(i).tryRun(nothing)) })
  await step('100 runs beside them', 1, () => each(100, () => named(-1).run(nothing), 1))
  await step('release', 10, () => each(n, (i) => held[i].release()))
  const joint = () =>
    lock(
      peer,
      times(n / 50, (i) => `${id}-${i}`),
    ).run(nothing)
  await step('20 runs with a fiftieth of the names', 10, () => each(20, joint, 1))
  const file = join(directory, id)
  const write = (i: number) => writeFenced(file, '', BigInt(i)).then(() => readFenced(file))
  await step('a fiftieth as many fenced writes', 10, () => each(n / 50, write, 1))
}

async function waiters({ peer, n, id, step }: Stage) {
  const { read, write } = readWriteLock(peer, `${id}-both`)
  const calls = {
    lock: () => lock(peer, id).run(nothing),
    semaphore: () => semaphore(peer, id, { permits: 5 }).run(nothing),
    'read-write lock': (i: number) => (i % 10 === 0 ? write : read).run(nothing),
    election: async () => await (await leaderElection(peer, id).campaign()).resign(),
  }
  for (const [name, call] of Object.entries(calls))
    await step(name, 10, { all: () => each(n / 3, call, n) })
  const gate = barrier(peer, id)
  await step('barrier', 10, () => Promise.all([each(n, () => gate.wait(), n), gate.open()]))
  const pass = async () => await (await doubleBarrier(peer, id, { count: n / 9 }).enter()).leave()
  await step('double barrier, for a ninth as many', 10, () => each(n / 9, pass, n))
}

async function rateLimiters({ peer, n, id, step }: Stage) {
  const acquire = (name: string, count: number) =>
    rateLimiter(peer, name, { count, perMs: 60_000 }).acquire()
  await step('one for each customer', 10, () => each(n, (i) => acquire(`${id}-${i}`, 10)))
  await step('a third as many calls of one', 10, () => each(n / 3, () => acquire(id, 1_000)))
}

export const lockScenarios: readonly Scenario[] = [
  { name: 'locks', size: 500, unit: 'names', play: names },
  { name: 'waiters', size: 90, unit: 'callers', play: waiters },
  { name: 'rate-limiters', size: 300, unit: 'limiters', play: rateLimiters },
]
