/**
 * Ends the peers and processes that a failed test leaves behind. Their sockets would otherwise keep
 * mocha running for ever. `.mocharc.cjs` loads these hooks for every run, serial or parallel.
 */
import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import type { Peer } from 'quorate'

interface Tracked {
  readonly name: string
  readonly isRunning: () => boolean
  readonly end: () => Promise<unknown>
}

/** A peer without a majority takes about 6 s to stop, and at most six session timeouts. */
const endLimitMs = 45_000

/** After a failed run, sockets or timers that nothing tracks may delay the exit for this long. */
const exitGraceMs = 3_000

const tracked = new Set<Tracked>()
const children = new Set<ChildProcess>()
let trackedBeforeTest = new Set<Tracked>()
let hasFailed = false

// A child that was stopped with SIGSTOP does not notice that its parent is gone.
process.once('exit', () => {
  for (const child of children) child.kill('SIGKILL')
})

export function trackPeer(peer: Peer): Peer {
  // Its sockets keep a running peer alive, and tests of memory need a stopped one to be collected.
  const ref = new WeakRef(peer)
  tracked.add({
    name: `peer ${peer.name}`,
    isRunning: () => (ref.deref()?.state.session.status ?? 'closed') !== 'closed',
    end: async () => await ref.deref()?.stop(),
  })
  return peer
}

export function trackProcess(child: ChildProcess): ChildProcess {
  if (child.pid === undefined) return child
  children.add(child)
  child.once('exit', () => children.delete(child))
  tracked.add({
    name: `process ${child.pid}`,
    isRunning: () => children.has(child) && !child.killed,
    end: async () => {
      if (children.has(child) && child.kill('SIGKILL')) await once(child, 'exit')
    },
  })
  return child
}

async function endAll(leftovers: readonly Tracked[]): Promise<void> {
  for (const leftover of leftovers) tracked.delete(leftover)
  await Promise.allSettled(leftovers.map(({ end }) => end()))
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
