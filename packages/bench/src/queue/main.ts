/**
 * `npm run bench -- queue`: queue workers beside BullMQ on Redis with `appendfsync always`. It takes
 * about three minutes; `--quick` leaves out the rows with 100,000 items. Without Redis,
 * it measures only Quorate. `--puts` measures only the rates of puts, in about 15 s.
 */
import { createRequire } from 'node:module'
import { loadavg } from 'node:os'
import { parseArgs } from 'node:util'
import { machine } from '../harness/machine.ts'
import { markdown } from '../harness/markdown.ts'
import { redisVersion } from '../harness/redis.ts'
import type { PutKind } from './protocol.ts'
import { bullmq, type Process, quorate, type Start } from './systems.ts'

interface Load {
  readonly title: string
  readonly workers: number
  readonly concurrency: number
  readonly waiting: number
  readonly delayed: number
}

const usual = { workers: 1, concurrency: 50, waiting: 20_000, delayed: 0 }
/** The rows share one queue, so each has at least the backlog of the row before. */
const loads: readonly Load[] = [
  { ...usual, title: 'concurrency 1', concurrency: 1 },
  { ...usual, title: 'concurrency 50' },
  { ...usual, title: '3 workers, concurrency 50 each', workers: 3 },
]
const manyDelayed: Load = { ...usual, title: 'concurrency 50, 100,000 delayed', delayed: 100_000 }
const manyWaiting: Load = { ...usual, title: 'concurrency 50, 100,000 waiting', waiting: 100_000 }

const putKinds: Record<PutKind, string> = {
  plain: 'plain',
  signal: 'with a signal',
  capacity: 'into a queue with a capacity',
}
/** The puts of all three processes stay below the highest capacity. */
const putLoad = { callers: 50, count: 1_500 }

const runMs = 1_500
/** V8 optimises the path of a single job only after about this many. */
const warmUpJobs = 2_500
const repetitions = 3
const hourMs = 3_600_000

const median = (values: readonly number[]) =>
  values.toSorted((a, b) => a - b)[values.length >> 1] as number
const shown = (value: number) => Math.round(value).toLocaleString('en-US')

/** Three processes of one system, and the backlog of their queue. */
class Group {
  readonly #processes: Process[]
  #waiting = 0
  #delayed = 0

  private constructor(processes: Process[]) {
    this.#processes = processes
  }

  static async start(start: Start): Promise<Group> {
    return new Group(await Promise.all([0, 1, 2].map(start)))
  }

  /** Jobs a second. A single worker of Quorate runs on a follower, which is the slower place. */
  async rate({ workers, concurrency, waiting, delayed }: Omit<Load, 'title'>): Promise<number> {
    const roles = await Promise.all(this.#processes.map((one) => one.ask({ type: 'role' }, 'role')))
    const followers = this.#processes.filter((_, i) => !roles[i]?.isLeader)
    const producer = followers[1] as Process
    const fill = (count: number, delayMs: number) =>
      producer.ask({ type: 'fill', queue: 'jobs', count, delayMs }, 'filled')
    await fill(delayed - this.#delayed, hourMs)
    await fill(waiting - this.#waiting, 0)
    const working = workers === 1 ? followers.slice(0, 1) : this.#processes
    const request = { type: 'work', queue: 'jobs', concurrency, forMs: runMs } as const
    const results = await Promise.all(working.map((one) => one.ask(request, 'worked')))
    const count = results.reduce((sum, result) => sum + result.count, 0)
    this.#delayed = Math.max(this.#delayed, delayed)
    this.#waiting = Math.max(this.#waiting, waiting) - count
    return (1_000 * count) / Math.max(...results.map(({ ms }) => ms))
  }

  /** Puts a second into a new queue, from concurrent callers in each process. */
  async putRate(queue: string, kind: PutKind): Promise<number> {
    const request = { type: 'produce', queue, kind, ...putLoad } as const
    const results = await Promise.all(this.#processes.map((one) => one.ask(request, 'produced')))
    return (1_000 * putLoad.count * results.length) / Math.max(...results.map(({ ms }) => ms))
  }

  /** The time from a SIGKILL of the worker that runs a job until another worker starts that job. */
  async msAfterKill(killsLeader: boolean): Promise<number> {
    const roles = await Promise.all(this.#processes.map((one) => one.ask({ type: 'role' }, 'role')))
    const victim = this.#processes.find((_, i) => roles[i]?.isLeader === killsLeader) as Process
    const other = this.#processes.find((one, i) => one !== victim && !roles[i]?.isLeader) as Process
    await victim.ask({ type: 'hold', queue: 'held' }, 'holding')
    await other.ask({ type: 'fill', queue: 'held', count: 1, delayMs: 0 }, 'filled')
    await victim.next('started')
    await other.ask({ type: 'hold', queue: 'held' }, 'holding')
    const killedAt = victim.signal('SIGKILL')
    return (await other.next('started')).at - killedAt
  }

  async kill(): Promise<void> {
    await Promise.all(this.#processes.map((one) => one.kill()))
  }
}

/** Measures in a new group, which is killed afterwards. */
async function afterKill(system: () => Promise<Start>, killsLeader = false): Promise<number> {
  const group = await Group.start(await system())
  return await group.msAfterKill(killsLeader).finally(() => group.kill())
}

/** Warms up new groups, and then alternates between them. Returns a row for each load. */
async function rates(
  systems: readonly (() => Promise<Start>)[],
  rows: readonly Load[],
): Promise<string[][]> {
  const groups: Group[] = []
  for (const system of systems) groups.push(await Group.start(await system()))
  for (const group of groups) for (const workers of [3, 1]) await group.rate({ ...usual, workers })
  const table: string[][] = []
  for (const load of rows) {
    for (const group of groups)
      for (let jobs = 0; jobs < warmUpJobs; ) jobs += ((await group.rate(load)) * runMs) / 1_000
    const samples = groups.map((): number[] => [])
    for (let i = 0; i < repetitions; i++)
      for (const [at, group] of groups.entries()) samples[at]?.push(await group.rate(load))
    const [ours = 0, theirs] = samples.map(median)
    const compared = theirs === undefined ? ['', ''] : [shown(theirs), (ours / theirs).toFixed(2)]
    table.push([`Jobs a second, ${load.title}`, shown(ours), ...compared])
    console.error(table.at(-1)?.join('  '))
  }
  await Promise.all(groups.map((group) => group.kill()))
  return table
}

/** Alternates between the kinds of put, and compares each with a plain one. */
async function putTable(): Promise<string> {
  const group = await Group.start(await quorate())
  const kinds = Object.keys(putKinds) as PutKind[]
  const samples = kinds.map((): number[] => [])
  await group.putRate('warm-up', 'signal')
  for (let i = 0; i < repetitions; i++)
    for (const [at, kind] of kinds.entries()) samples[at]?.push(await group.putRate(kind + i, kind))
  await group.kill()
  const medians = samples.map(median)
  const rows = kinds.map((kind, at) => {
    const [rate = 0, plain = 0] = [medians[at], medians[0]]
    return [`Puts a second, ${putKinds[kind]}`, shown(rate), (rate / plain).toFixed(2)]
  })
  return markdown(
    [`3 processes, ${putLoad.callers} callers each`, 'Quorate', 'Ratio to plain'],
    rows,
  )
}

const flags = parseArgs({
  options: { quick: { type: 'boolean' }, puts: { type: 'boolean' } },
}).values
const isQuick = flags.quick === true
const loadBefore = loadavg()[0]?.toFixed(1)
const puts = await putTable()
if (flags.puts) {
  console.log(`${machine}; load average ${loadBefore} at the start\n\n${puts}`)
  process.exit(0)
}
const redis = redisVersion()
if (redis === undefined)
  console.error("BullMQ is left out: redis-server does not run (Debian's package redis-server)")
const systems = redis === undefined ? [quorate] : [quorate, bullmq]

// BullMQ needs up to a minute and is idle meanwhile, so the other rows run beside it.
const theirKill = redis === undefined ? undefined : afterKill(bullmq)
// Both backlogs together would exceed the store's default limit.
const table = await rates(systems, isQuick ? loads : [...loads, manyDelayed])
if (!isQuick) table.push(...(await rates(systems, [manyWaiting])))
const theirMs = await theirKill
for (const killsLeader of [false, true]) {
  const samples: number[] = []
  for (let i = 0; i < repetitions; i++) samples.push(await afterKill(quorate, killsLeader))
  const ours = median(samples)
  const compared = theirMs === undefined ? ['', ''] : [shown(theirMs), shown(theirMs / ours)]
  const title = `ms until a killed worker's job runs again${killsLeader ? ', if it was the leader' : ''}`
  table.push([title, shown(ours), ...compared])
}

const { version } = createRequire(import.meta.url)('bullmq/package.json') as { version: string }
console.log(`${machine}; load average ${loadBefore} at the start`)
if (redis !== undefined) console.log(`BullMQ ${version}, Redis ${redis} with appendfsync always`)
console.log(`\n${markdown(['', 'Quorate', 'BullMQ', 'Times better'], table)}\n\n${puts}`)
process.exit(0)
