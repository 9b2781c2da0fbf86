/**
 * Overloads a cluster: `npm run soak:overload [-- --minutes 10 --storage disk --peers 3 --timing
 * lan]`.
 *
 * It measures the sustainable rate, and then all peers together submit twice that without waiting
 * for results. It prints a line every 30 s. It exits with 1 if an accepted operation did not
 * complete, the leader changed, memory grew, latency exceeded its bound, or too little load was
 * submitted.
 */
import { setTimeout as delay } from 'node:timers/promises'
import { parseArgs } from 'node:util'
import { Overload, type OverloadReport } from '@quorate/test-support/trials/overload'

/** Operations in flight per peer while the sustainable rate is measured. More do not raise it. */
const windowSize = 4_096
/** Cold code reaches only a fraction of the compiled rate, and twice that would be no overload. */
const warmUpMs = 20_000
const closedMs = 10_000
const intervalMs = 30_000
/** The most operations that can wait at one peer: 16,384 unsent and 1,024 sent. */
const maxWaiting = 17_408
/**
 * The factor by which latency may exceed the time that a peer's full queue needs to drain at that
 * peer's mean rate. The last accepted operation waits for all earlier ones, and the rate varies.
 * The value comes from measurements, not from a guarantee.
 */
const unevenness = 3
/** The largest allowed ratio of memory in the second half of the run to that in the first. */
const maxGrowth = 1.15

/** Slightly below 2, because the applications may be behind schedule when the run ends. */
const minLoadFactor = 1.99

const { values } = parseArgs({
  options: {
    minutes: { type: 'string', default: '10' },
    storage: { type: 'string', default: 'disk' },
    peers: { type: 'string', default: '3' },
    timing: { type: 'string', default: 'lan' },
  },
})
const storage = values.storage === 'memory' ? 'memory' : 'disk'
const timing = values.timing === 'wan' ? 'wan' : 'lan'
const peers = Number(values.peers)
const intervals = Math.max(2, Math.round((Number(values.minutes) * 60_000) / intervalMs))

const overload = new Overload({ peers, storage, timing })
try {
  await overload.start()
  await overload.sustainable(windowSize, warmUpMs)
  const sustainable = await overload.sustainable(windowSize, closedMs)
  console.log(
    `${peers} peers, ${storage}, ${timing}: ${sustainable.toFixed(0)} operations completed per second`,
  )
  console.log('submitting twice that rate')
  console.log(
    'accepted  refused  completed  waiting   p50 ms   p99 ms   max ms  leader changes  RSS MiB',
  )
  await overload.offer(2 * sustainable)
  const begun = performance.now()
  const reports: OverloadReport[] = []
  for (let i = 0; i < intervals; i++) {
    await delay(intervalMs)
    reports.push(await overload.report())
    show(reports.at(-1) as OverloadReport)
  }
  const asked = reports.reduce((sum, { accepted, refused }) => sum + accepted + refused, 0)
  const times = (asked * 1_000) / (performance.now() - begun) / sustainable
  await overload.end()
  reports.push(await overload.report())
  show(reports.at(-1) as OverloadReport)
  console.log(`submitted ${times.toFixed(2)} times the sustainable load`)
  const loaded = reports.slice(0, -1).flatMap(({ byPeer }) => byPeer)
  const worst = Math.max(...loaded.map(({ p99Ms, completed }) => p99Ms / drainMsOf(completed)))
  console.log(`the p99 was at most ${worst.toFixed(2)} times the drain time of its peer's queue`)
  const problems = problemsOf(reports)
  if (times < minLoadFactor)
    problems.push('the applications were too slow to submit twice the load')
  for (const problem of problems) console.log(`FAILED: ${problem}`)
  if (problems.length === 0) console.log('every accepted operation completed, under one leader')
  else process.exitCode = 1
} catch (error) {
  console.error(error)
  process.exitCode = 1
} finally {
  await overload.remove()
}

function show(report: OverloadReport): void {
  const { accepted, refused, completed, waiting, p50Ms, p99Ms, maxMs, leaderChanges } = report
  const cells: [number, number][] = [
    [accepted, 8],
    [refused, 9],
    [completed, 11],
    [waiting, 9],
    [p50Ms, 9],
    [p99Ms, 9],
    [maxMs, 9],
    [leaderChanges, 16],
  ]
  const line = cells.map(([value, width]) => value.toFixed(0).padStart(width)).join('')
  console.log(`${line}  ${report.rssBytes.map(mib).join(' ')}`)
}

/** How long a full queue waits at a peer that completes this many operations in an interval. */
function drainMsOf(completed: number): number {
  return (maxWaiting * intervalMs) / completed
}

/** The last report covers the time in which the queues drained. */
function problemsOf(reports: readonly OverloadReport[]): string[] {
  const problems: string[] = []
  const total = (of: (report: OverloadReport) => number) =>
    reports.map(of).reduce((sum, value) => sum + value, 0)
  const accepted = total((report) => report.accepted)
  const completed = total((report) => report.completed)
  const failures = reports.flatMap((report) => report.failures)
  if (accepted !== completed) {
    problems.push(`${accepted} accepted, ${completed} completed: ${failures.join('; ')}`)
  }
  if (total((report) => report.refused) === 0)
    problems.push('nothing was refused, so there was no overload')
  const changes = reports.at(-1)?.leaderChanges ?? 0
  if (changes > 0) problems.push(`${changes} leader changes`)
  const loaded = reports.slice(0, -1)
  for (const { p99Ms, completed } of loaded.flatMap(({ byPeer }) => byPeer)) {
    const boundMs = unevenness * drainMsOf(completed)
    if (p99Ms > boundMs)
      problems.push(`p99 of ${p99Ms.toFixed(0)} ms exceeds the bound of ${boundMs.toFixed(0)} ms`)
  }
  return [...problems, ...growthOf(loaded)]
}

/**
 * Compares the two halves of the run by each peer's mean peak memory per interval. The queues fill
 * during the first interval.
 */
function growthOf(reports: readonly OverloadReport[]): string[] {
  const half = Math.ceil(reports.length / 2)
  const meanOf = (some: readonly OverloadReport[], place: number) =>
    some.reduce((sum, { rssBytes }) => sum + (rssBytes[place] ?? 0), 0) / some.length
  return Array.from({ length: peers }, (_, place) => place).flatMap((place) => {
    const before = meanOf(reports.slice(0, half), place)
    const after = meanOf(reports.slice(half), place)
    if (after <= maxGrowth * before) return []
    return [`memory of p${place}: ${mib(before)} MiB, then ${mib(after)} MiB`]
  })
}

function mib(bytes: number): string {
  return (bytes / 2 ** 20).toFixed(0)
}
