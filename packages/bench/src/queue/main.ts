/**
 * `npm run bench -- queue`: queue workers beside BullMQ on Redis with `appendfsync always` and beside the
 * latest release, the cost of puts and of groups, and how many items fit the store. Without Redis, it
 * leaves out BullMQ. `--only` names some of the parts, such as `--only rates,groups`.
 */
import { createRequire } from 'node:module'
import { loadavg } from 'node:os'
import { parseArgs } from 'node:util'
import { machine } from '../harness/machine.ts'
import { markdown } from '../harness/markdown.ts'
import { redisVersion } from '../harness/redis.ts'
import type { PutKind } from './protocol.ts'
import { bullmq, type Process, quorate, released, releasedVersion, type Start } from './systems.ts'

interface Load {
  readonly title: string
  readonly workers: number
  readonly concurrency: number
  readonly waiting: number
  readonly delayed: number
  /** The waiting items are spread over this many groups. */
  readonly groups?: number
}

const usual = { workers: 1, concurrency: 50, waiting: 60_000, delayed: 0 }
/** The rows share one queue, so each has at least the backlog of the row before. */
const loads: readonly Load[] = [
  { ...usual, title: 'concurrency 1', concurrency: 1 },
  { ...usual, title: 'concurrency 50' },
  { ...usual, title: '3 workers, concurrency 50 each', workers: 3 },
]
const manyDelayed: Load = { ...usual, title: 'concurrency 50, 100,000 delayed', delayed: 100_000 }
const manyWaiting: Load = { ...usual, title: 'concurrency 50, 100,000 waiting', waiting: 100_000 }

const putKinds: Partial<Record<PutKind, string>> = {
  plain: 'plain',
  signal: 'with a signal',
  capacity: 'into a queue with a capacity',
}
/** The puts of all three processes stay below the highest capacity. */
const putLoad = { callers: 50, count: 1_500 }

interface CostLoad {
  readonly title: string
  readonly kind: PutKind
  readonly callers: number
  readonly count: number
}

const costLoads: readonly CostLoad[] = [
  { title: 'Puts of 3 callers', kind: 'plain', callers: 3, count: 300 },
  { title: 'Writes of a key, for comparison', kind: 'key', callers: 3, count: 300 },
  { title: 'Puts of 150 callers', kind: 'plain', callers: 150, count: 6_000 },
]

const runMs = 1_000
/** V8 optimises the path of a single job only after about this many. */
const warmUpJobs = 1_500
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
  async rate({
    workers,
    concurrency,
    waiting,
    delayed,
    groups,
  }: Omit<Load, 'title'>): Promise<number> {
    const roles = await Promise.all(this.#processes.map((one) => one.ask({ type: 'role' }, 'role')))
    const followers = this.#processes.filter((_, i) => !roles[i]?.isLeader)
    const producer = followers[1] as Process
    const fill = (count: number, delayMs: number) =>
      producer.ask({ type: 'fill', queue: 'jobs', count, delayMs, groups }, 'filled')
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

  /** Milliseconds a put, for callers that are all in one process, or spread over the three. */
  async msPerPut({ kind, callers, count }: CostLoad, peers: 1 | 3, at: number): Promise<number> {
    const share = { callers: callers / peers, count: count / peers }
    const request = { type: 'produce', queue: 'cost', kind, ...share } as const
    const producers = peers === 1 ? this.#processes.slice(at, at + 1) : this.#processes
    const results = await Promise.all(producers.map((one) => one.ask(request, 'produced')))
    return Math.max(...results.map(({ ms }) => ms)) / count
  }

  get first(): Process {
    return this.#processes[0] as Process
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
  for (const group of groups)
    await group.rate({ ...(rows[0] as Load), concurrency: 50, workers: 3 })
  const table: string[][] = []
  for (const load of rows) {
    for (const group of groups)
      for (let jobs = 0; jobs < warmUpJobs;) jobs += ((await group.rate(load)) * runMs) / 1_000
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
  const cost: string[][] = []
  for (const load of costLoads) cost.push(await costRow(group, load))
  await group.kill()
  const medians = samples.map(median)
  const rows = kinds.map((kind, at) => {
    const [rate = 0, plain = 0] = [medians[at], medians[0]]
    return [`Puts a second, ${putKinds[kind]}`, shown(rate), (rate / plain).toFixed(2)]
  })
  return [
    markdown([`3 processes, ${putLoad.callers} callers each`, 'Quorate', 'Ratio to plain'], rows),
    markdown(['µs each', 'On three peers', 'On one', 'Ratio'], cost),
  ].join('\n\n')
}

async function costRow(group: Group, load: CostLoad): Promise<string[]> {
  const costs = { 1: [] as number[], 3: [] as number[] }
  // Each process has a turn as the only producer, because the leader's puts are faster.
  for (let i = 0; i < 3 * repetitions; i++)
    for (const peers of [1, 3] as const) costs[peers].push(await group.msPerPut(load, peers, i % 3))
  const [one, three] = [1_000 * median(costs[1]), 1_000 * median(costs[3])]
  return [load.title, shown(three), shown(one), (three / one).toFixed(2)]
}

/** Alternates between a cluster without groups, and one with 10,000, of which 9,000 are blocked. */
async function groupTable(): Promise<string> {
  const [plain, grouped] = [await Group.start(await quorate()), await Group.start(await quorate())]
  await grouped.first.ask({ type: 'block', queue: 'jobs', groups: 9_000 }, 'filled')
  const samples: [number[], number[]] = [[], []]
  for (let i = 0; i <= repetitions; i++) {
    samples[0].push(1e6 / (await grouped.rate({ ...usual, groups: 1_000 })))
    samples[1].push(1e6 / (await plain.rate(usual)))
  }
  await Promise.all([plain.kill(), grouped.kill()])
  // The first run warms up.
  const [withGroups = 0, without = 0] = samples.map((all) => median(all.slice(1)))
  const row = ['µs a job', shown(withGroups), shown(without), (withGroups / without).toFixed(2)]
  return markdown(['Concurrency 50', '10,000 groups, 9,000 blocked', 'No groups', 'Ratio'], [row])
}

async function killTable(): Promise<string> {
  // BullMQ needs up to a minute.
  const theirMs = redis === undefined ? undefined : await afterKill(bullmq)
  const table: string[][] = []
  for (const killsLeader of [false, true]) {
    const samples: number[] = []
    for (let i = 0; i < repetitions; i++) samples.push(await afterKill(quorate, killsLeader))
    const ours = median(samples)
    const compared = theirMs === undefined ? ['', ''] : [shown(theirMs), shown(theirMs / ours)]
    const title = `ms until a killed worker's job runs again${killsLeader ? ', if it was the leader' : ''}`
    table.push([title, shown(ours), ...compared])
  }
  return markdown(heading, table)
}

async function sizeLine(): Promise<string> {
  const group = await Group.start(await quorate())
  const { count } = await group.first.ask({ type: 'overfill', queue: 'jobs' }, 'overfilled')
  await group.kill()
  return `The default store holds ${shown(count)} waiting items of 500 bytes with a UUID.`
}

const redis = redisVersion()
const systems = redis === undefined ? [quorate] : [quorate, bullmq]
const heading = ['', 'Quorate', 'BullMQ', 'Times better']
const single = { ...(loads[0] as Load), waiting: 10_000 }
const parts: Record<string, () => Promise<string>> = {
  rates: async () => markdown(heading, await rates(systems, loads)),
  release: async () =>
    markdown(heading.with(2, releasedVersion), await rates([quorate, released], [single])),
  puts: putTable,
  groups: groupTable,
  size: sizeLine,
  kill: killTable,
  backlog: async () => markdown(heading, await rates(systems, [manyWaiting, manyDelayed])),
}

const { quick, only } = parseArgs({
  options: { quick: { type: 'boolean' }, only: { type: 'string' } },
}).values
const names = only?.split(',') ?? Object.keys(parts).slice(0, quick ? -2 : undefined)
if (!names.every((name) => Object.hasOwn(parts, name)))
  throw new Error(`--only takes some of ${Object.keys(parts).join()}, got ${only}`)
const { version } = createRequire(import.meta.url)('bullmq/package.json') as { version: string }
console.log(`${machine}; load average ${loadavg()[0]?.toFixed(1)} at the start`)
console.log(
  redis === undefined
    ? "BullMQ is left out: redis-server does not run (Debian's package redis-server)"
    : `BullMQ ${version}, Redis ${redis} with appendfsync always`,
)
for (const name of names) console.log(`\n${await parts[name]?.()}`)
process.exit(0)
