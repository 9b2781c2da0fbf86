/**
 * Describes the peers and processes of a failed test, and ends those that it leaves behind. Their
 * sockets would otherwise keep mocha running for ever. `.mocharc.cjs` loads these hooks for every run.
 */
import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import type { Peer } from 'quorate'
import {
  describeMachine,
  describeProcess,
  describeReport,
  type PeerReport,
  recordPeer,
} from './diagnosis.ts'
import { monotonicMs } from './monotonic.ts'

interface Tracked {
  readonly name: string
  readonly isRunning: () => boolean
  readonly end: () => Promise<unknown>
  readonly describe: (failedAt: number) => string[] | Promise<string[]>
}

/** A peer without a majority takes about 6 s to stop, and at most six session timeouts. */
const endLimitMs = 45_000

/** After a failed run, sockets or timers that nothing tracks may delay the exit for this long. */
const exitGraceMs = 3_000

/** A test that starts more peers and processes gets a description of the last ones. */
const maxDescribed = 20

const tracked = new Set<Tracked>()
const children = new Set<ChildProcess>()
let trackedBeforeTest = new Set<Tracked>()
let hasFailed = false
/** Benchmarks and child processes also track their peers, but record nothing. */
let isInMocha = false

// A child that was stopped with SIGSTOP does not notice that its parent is gone.
process.once('exit', () => {
  for (const child of children) child.kill('SIGKILL')
})

export function trackPeer(peer: Peer): Peer {
  // Its sockets keep a running peer alive, and tests of memory need a stopped one to be collected.
  const ref = new WeakRef(peer)
  const report = isInMocha ? recordPeer(peer) : undefined
  tracked.add({
    name: `peer ${peer.name}`,
    isRunning: () => (ref.deref()?.state.session.status ?? 'closed') !== 'closed',
    end: async () => await ref.deref()?.stop(),
    describe: (failedAt) => (report === undefined ? [] : describeReport(report(), failedAt)),
  })
  return peer
}

/** `report` asks the process about its peer. It must settle soon, also if the process is stopped. */
export function trackProcess(
  child: ChildProcess,
  report?: () => Promise<PeerReport>,
): ChildProcess {
  if (child.pid === undefined) return child
  children.add(child)
  child.once('exit', () => children.delete(child))
  tracked.add({
    name: `process ${child.pid}`,
    isRunning: () => children.has(child) && !child.killed,
    end: async () => {
      if (children.has(child) && child.kill('SIGKILL')) await once(child, 'exit')
    },
    describe: async (failedAt) => [
      describeProcess(child),
      ...(report === undefined ? [] : describeReport(await report(), failedAt)),
    ],
  })
  return child
}

async function endAll(leftovers: readonly Tracked[]): Promise<void> {
  for (const leftover of leftovers) tracked.delete(leftover)
  await Promise.allSettled(leftovers.map(({ end }) => end()))
}

async function printDiagnosis(title: string): Promise<void> {
  const failedAt = monotonicMs()
  const all = [...tracked].filter((one) => !trackedBeforeTest.has(one) || one.isRunning())
  if (all.length === 0) return
  const heading = `diagnosis of "${title}", with times from its failure\n  machine: ${describeMachine()}`
  const parts = all
    .slice(-maxDescribed)
    .map(async ({ name, describe }) => `  ${name}: ${(await describe(failedAt)).join('\n    ')}`)
  console.log([heading, ...(await Promise.all(parts))].join('\n'))
}

/**
 * A suite's own hooks run before those below, and often kill its processes. So the diagnosis starts
 * at the failure, and a hook ahead of the suite's own waits for the processes to answer.
 */
export function mochaGlobalSetup(this: Mocha.Runner): void {
  isInMocha = true
  this.on('fail', (failed) => {
    const printed = printDiagnosis(failed.fullTitle()).catch(console.error)
    for (const name of ['afterEach', 'afterAll'] as const) {
      // Mocha has no public way to put a hook first. `leftovers.real.spec.ts` fails if this breaks.
      const hooks = failed.parent?.getHooks?.(name) ?? []
      const { length } = hooks
      failed.parent?.[name]('diagnosis', async function () {
        this.timeout(endLimitMs)
        await printed
      })
      hooks.unshift(...hooks.splice(length))
    }
  })
}

export const mochaHooks: Mocha.RootHookObject = {
  beforeEach(): void {
    trackedBeforeTest = new Set(tracked)
  },

  /** What a `before` hook started stays, because the suite's other tests need it. */
  async afterEach(this: Mocha.Context): Promise<void> {
    if (this.currentTest?.state !== 'failed') return
    hasFailed = true
    this.timeout(endLimitMs)
    await endAll([...tracked].filter((one) => !trackedBeforeTest.has(one)))
  },

  /** A test that passes must stop what it started. */
  async afterAll(this: Mocha.Context): Promise<void> {
    this.timeout(endLimitMs)
    const running = [...tracked].filter(({ isRunning }) => isRunning()).map(({ name }) => name)
    const isExpected = hasFailed
    hasFailed = false
    await endAll([...tracked])
    if (running.length > 0 && !isExpected) throw new Error(`left running: ${running.join(', ')}`)
  },
}

export function mochaGlobalTeardown(this: Partial<Mocha.Runner>): void {
  if (this.failures) setTimeout(() => process.exit(1), exitGraceMs).unref()
}
