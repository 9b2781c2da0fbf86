/** One bootstrap trial with local processes: when each starts, which is killed, and the outcome. */
import { randomUUID } from 'node:crypto'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { integerBelow, type Random } from '@quorate/kernel'
import { builtProgram } from '@quorate/tools/built-program'
import { transport } from '../each-transport.ts'
import { monotonicMs } from '../monotonic.ts'
import { Forked } from '../processes/child.ts'
import { timeScale, until } from '../until.ts'
import type { ChildMessage, Order, PeerStatus } from './bootstrap-peer.ts'

const source = new URL('bootstrap-peer.ts', import.meta.url)
// The test runner has already built the package, and gives it to every child process.
const program = process.env.QUORATE_TEST_CACHE ? fileURLToPath(source) : await builtProgram(source)
const env = { NODE_COMPILE_CACHE: join(tmpdir(), 'node-compile-cache'), ...process.env }

/** The time allowed for loading the program in ten processes at once, before measuring starts. */
const loadLimitMs = 120_000

/** Far longer than a bootstrap takes, even with several retries. */
const limitMs = 30_000

/** The initial voters start within this many milliseconds. */
const startWithinMs = 300

/**
 * Within this many milliseconds after the last start, the bootstrap is in progress or just
 * finished.
 */
const restartWithinMs = 1_000

export interface BootstrapPlan {
  readonly expect: number
  /** When each process starts, in milliseconds. */
  readonly startAtMs: readonly number[]
  /** The process to kill and restart at once, and how long after the last start. */
  readonly restart: { readonly initialVoter: number; readonly afterMs: number } | undefined
  /** Whether each process has a directory, so that it keeps its identity across a restart. */
  readonly hasStorage: boolean
}

export interface BootstrapOutcome {
  /** Milliseconds from the last start until all were ready. Undefined if some never were. */
  readonly readyMs: number | undefined
  /** The ids of all clusters that a living process belongs to. */
  readonly clusters: readonly string[]
  /** All are ready, in one cluster, and name one leader. */
  readonly isOne: boolean
  readonly statuses: readonly PeerStatus[]
}

export interface BootstrapKind {
  readonly size: number
  readonly expect: number
  readonly restarts: boolean
  readonly hasStorage: boolean
}

export function drawPlan(random: Random, kind: BootstrapKind): BootstrapPlan {
  const { size, expect, restarts, hasStorage } = kind
  const startAtMs = Array.from({ length: size }, () => integerBelow(random, startWithinMs))
  const initialVoter = integerBelow(random, size)
  const afterMs = integerBelow(random, restartWithinMs)
  return {
    expect,
    startAtMs,
    restart: restarts ? { initialVoter, afterMs } : undefined,
    hasStorage,
  }
}

export async function tryBootstrap(plan: BootstrapPlan): Promise<BootstrapOutcome> {
  const { startAtMs, restart, hasStorage } = plan
  const directory = hasStorage ? await mkdtemp(join(tmpdir(), 'quorate-founding-')) : undefined
  const processes = [...startAtMs, ...(restart === undefined ? [] : [0])].map(
    () => new BootstrapProcess(),
  )
  try {
    await Promise.all(processes.map((initialVoter) => initialVoter.next('loaded')))
    const options = optionsOf(plan, directory)
    return await found(plan, processes, options)
  } finally {
    await Promise.all(processes.map((initialVoter) => initialVoter.kill()))
    if (directory !== undefined) await rm(directory, { recursive: true })
  }
}

type OptionsOf = (initialVoter: number) => Extract<Order, { type: 'start' }>['options']

function optionsOf({ expect }: BootstrapPlan, directory: string | undefined): OptionsOf {
  const cluster = `founding-${randomUUID().slice(0, 8)}`
  return (initialVoter) => ({
    cluster,
    transport,
    name: `p${initialVoter + 1}`,
    bootstrap: { expect },
    ...(directory === undefined
      ? {}
      : { storage: { directory: join(directory, `p${initialVoter + 1}`) } }),
  })
}

async function found(
  { startAtMs, restart }: BootstrapPlan,
  processes: readonly BootstrapProcess[],
  optionsOf: OptionsOf,
): Promise<BootstrapOutcome> {
  const living = processes.slice(0, startAtMs.length)
  const spare = processes[startAtMs.length]
  let lastStart = 0
  const start = (initialVoter: number) => {
    living[initialVoter]?.send({ type: 'start', options: optionsOf(initialVoter) })
    lastStart = Math.max(lastStart, monotonicMs())
  }
  await Promise.all(
    startAtMs.map((atMs, initialVoter) => delay(atMs).then(() => start(initialVoter))),
  )
  if (restart !== undefined && spare !== undefined) {
    await delay(restart.afterMs)
    await living[restart.initialVoter]?.kill()
    living[restart.initialVoter] = spare
    start(restart.initialVoter)
  }
  const readyAt = await settled(living)
  const statuses = await Promise.all(living.map((initialVoter) => initialVoter.look()))
  const clusters = new Set(statuses.flatMap(({ cluster }) => cluster ?? []))
  return {
    readyMs: readyAt === undefined ? undefined : readyAt - lastStart,
    clusters: [...clusters],
    isOne: readyAt !== undefined && isOne(statuses),
    statuses,
  }
}

/**
 * Waits for all to agree on one cluster and leader. Returns when the last became ready, or
 * undefined.
 */
async function settled(living: readonly BootstrapProcess[]): Promise<number | undefined> {
  try {
    await until('all are ready', () => living.every(({ readyAt }) => readyAt > 0), limitMs)
    const look = async () =>
      isOne(await Promise.all(living.map((initialVoter) => initialVoter.look())))
    await until('all name one leader of one cluster', look, limitMs)
  } catch {
    // A timeout is not an error here: the peers' status is the outcome.
  }
  const last = Math.max(...living.map(({ readyAt }) => readyAt))
  return living.every(({ readyAt }) => readyAt > 0) ? last : undefined
}

function isOne(statuses: readonly PeerStatus[]): boolean {
  const [first] = statuses
  if (first?.cluster === undefined || first.leader === undefined) return false
  return statuses.every(
    ({ cluster, leader, term }) =>
      cluster === first.cluster && leader === first.leader && term === first.term,
  )
}

class BootstrapProcess extends Forked<ChildMessage, Order> {
  readyAt = 0

  constructor() {
    super(program, [], { env, execArgv: [], limitMs: loadLimitMs * timeScale })
    this.process.on('message', (reported: ChildMessage) => {
      if (reported.type === 'ready') this.readyAt = reported.at
    })
  }

  async look(): Promise<PeerStatus> {
    return (await this.ask({ type: 'look' }, 'status')).status
  }
}
