/** What a failed test prints about its peers, its processes and the machine. */
import type { ChildProcess } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { availableParallelism, freemem, loadavg } from 'node:os'
import { basename } from 'node:path'
import { inspect } from 'node:util'
import type { Peer } from 'quorate'
import { monotonicMs } from './monotonic.ts'

const maxEvents = 15

/** How long a process has to report its peer. It may be stopped or blocked. */
export const answerLimitMs = 3_000

/** A peer's state, and its last events. It is plain data, so that a child process can send it. */
export interface PeerReport {
  readonly state: string
  /** `at` is on the machine's monotonic clock, so the events of all processes can be compared. */
  readonly events: readonly { readonly at: number; readonly text: string }[]
}

/**
 * Starts to record a peer's events, and returns a function that reports them with its state. Many
 * tests stop their peers in `finally`, so a stopped peer reports its state from before `stop()`.
 *
 * It adds no listener, because a peer warns differently if it has some.
 */
export function recordPeer(peer: Peer): () => PeerReport {
  const record: Recorded = { events: [], stateBeforeStop: undefined }
  before(peer, 'emit', (_, type, payload) => {
    if (typeof type !== 'string' || type.endsWith('Listener')) return
    record.events.push({ at: monotonicMs(), text: describeEvent(type, payload) })
    if (record.events.length > maxEvents) record.events.shift()
  })
  before(peer, 'stop', (self) => {
    record.stateBeforeStop ??= `before stop(): ${stateOf(self)}`
  })
  // Tests of memory need a stopped peer to be collected, so no function here refers to `peer`.
  const ref = new WeakRef(peer)
  return () => ({ state: record.stateBeforeStop ?? stateOf(ref.deref()), events: record.events })
}

interface Recorded {
  readonly events: PeerReport['events'][number][]
  stateBeforeStop: string | undefined
}

function before(
  peer: Peer,
  method: 'emit' | 'stop',
  observe: (self: Peer, ...args: unknown[]) => void,
): void {
  const original = peer[method]
  function value(this: Peer, ...args: unknown[]): unknown {
    observe(this, ...args)
    return Reflect.apply(original, this, args)
  }
  Object.defineProperty(peer, method, { value, writable: true, configurable: true })
}

function stateOf(peer: Peer | undefined): string {
  try {
    return peer === undefined ? 'collected' : describeState(peer.inspect())
  } catch (error) {
    return `inspect() failed: ${error}`
  }
}

/** One line, without the features, the settings and the counters that are zero. */
export function describeState(inspection: object): string {
  const isDull = (key: string, value: unknown) =>
    key === 'features' || key === 'settings' || value === 0
  return JSON.stringify(inspection, (key, value) => {
    if (typeof value === 'bigint') return `${value}`
    // The ends of peer ids tell them apart.
    if (typeof value === 'string') return value.replace(/^12D3KooW\w+(\w{6})$/, '…$1')
    return isDull(key, value) ? undefined : value
  })
}

export function describeEvent(type: string, payload: unknown): string {
  const fields = Object.entries(payload ?? {}).map(([key, value]) => {
    const names = [value].flat().map((one) => (one instanceof Error ? one.message : one?.name))
    const text = names.every(Boolean) ? names.join() : inspect(value, { breakLength: Infinity })
    return `${key}=${text}`
  })
  return [type, ...fields].join(' ')
}

export function describeReport({ state, events }: PeerReport, failedAt: number): string[] {
  const timeOf = (at: number) => `${((at - failedAt) / 1000).toFixed(3).padStart(8)} s`
  return [state, ...events.slice(-maxEvents).map(({ at, text }) => `${timeOf(at)} ${text}`)]
}

/** On Linux, this says whether a running process is stopped (T) or waits for a disk (D). */
export function describeProcess({ pid, exitCode, signalCode, spawnargs }: ChildProcess): string {
  const command = spawnargs.map((word) => (word.startsWith('/') ? basename(word) : word)).join(' ')
  const end = exitCode ?? signalCode
  const state = /^State:\s+(.*)/m.exec(readIfThere(`/proc/${pid}/status`))?.[1] ?? 'running'
  return `${end === null ? state : `ended with ${end}`}: ${command.slice(0, 300)}`
}

export function describeMachine(): string {
  const load = loadavg().map((average) => average.toFixed(1))
  // The share of the last 10 s in which some task waited for the resource (Linux's psi.rst).
  const waits = ['cpu', 'io', 'memory'].flatMap((name) => {
    const share = /^some avg10=([\d.]+)/.exec(readIfThere(`/proc/pressure/${name}`))?.[1]
    return share === undefined ? [] : [`${name} ${Math.round(Number(share))}%`]
  })
  const facts = [
    `load ${load.join(', ')} on ${availableParallelism()} cores`,
    `${Math.round(freemem() / 2 ** 20)} MiB free`,
    waits.length > 0 && `pressure in the last 10 s: ${waits.join(', ')}`,
  ]
  return facts.filter(Boolean).join('; ')
}

function readIfThere(path: string): string {
  try {
    return readFileSync(path, 'utf8')
  } catch {
    return ''
  }
}
