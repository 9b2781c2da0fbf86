/**
 * The option `stopOnSignal`: drains and stops this process's peers on SIGTERM and SIGINT.
 *
 * A signal listener removes Node's default of ending the process. So once the peers have stopped,
 * this module calls the `exit` listeners, and sends the signal again without its own listener.
 * If the application listens for that signal itself, the application decides when to exit.
 *
 * A worker of `node:cluster` also drains when it is disconnected, and then ends as it would without peers.
 */
import { constants } from 'node:os'
import { isMainThread } from 'node:worker_threads'
import { optionError } from '@quorate/kernel'
import { clockFrom, performanceOrigin } from '@quorate/runtime'
import { processWide } from '../async/process-wide.ts'
import { realTime } from '../async/real-time.ts'
import { clusterWorker } from '../env/cluster-worker.ts'
import { exitDelay } from './exit-delay.ts'
import { runExitListeners } from './exit-listeners.ts'

type Signal = 'SIGTERM' | 'SIGINT'

const signals: readonly Signal[] = ['SIGTERM', 'SIGINT']

export function isStopSignal(signal: string): boolean {
  return signals.includes(signal as Signal)
}

/** The second argument of a SIGTERM that `leaveOn` emits. A real one after it is not a second signal. */
export const emulated: unique symbol = Symbol.for('quorate.emulatedSignal')

/** One Ctrl-C can arrive twice: from the terminal, and forwarded by a parent such as npm. */
const duplicateMs = 1_000

/** Linux does not deliver an unhandled signal to a container's first process, which must exit. */
const deliveryMs = 100

/** How long the application's own listener may take to end the process after the peers have stopped. */
const lingerMs = 5_000

/** The errors with which a stopping peer rejects calls and aborts the signals of what it held. */
const stopCodes: readonly unknown[] = [
  'ERR_QUORATE_STOPPED',
  'ERR_QUORATE_SESSION_OVER',
  'ERR_QUORATE_LEADERSHIP_LOST',
]

/** One peer's registration. It begins before the peer exists, so that no signal is missed. */
export interface SignalStop {
  /** Hands over the peer, and stops it at once if a signal has already arrived. */
  readonly started: (peer: Stoppable) => void
  /** Reports that the peer has stopped or failed to start. */
  readonly ended: () => void
}

interface Stoppable {
  readonly stop: (signal?: Signal) => Promise<void>
  readonly warn?: (text: string) => void
}

interface Entry {
  peer: Stoppable | undefined
  isSignalled: boolean
}

/** @throws QuorateError ERR_QUORATE_OPTION outside the main thread, which alone receives signals. */
export function stopOnSignal(): SignalStop {
  if (!isMainThread) {
    const rule = 'false in a worker thread of the application, which receives no signals'
    throw optionError('stopOnSignal', true, rule)
  }
  // Copies of this package share one listener, or each would take the other's for the application's.
  return processWide('stopOnSignal', () => new SignalStops()).add()
}

class SignalStops {
  readonly #clock = clockFrom(performanceOrigin())
  readonly #entries = new Set<Entry>()
  /** When the signal arrived for which peers are now stopping; infinite after an emulated one or a disconnect. */
  #stoppingSince: number | undefined
  #stoppedBy: Signal | undefined
  /** The signal that ends the process after that. Undefined if the application ends it. */
  #exitSignal: Signal | undefined
  #isListening = false
  readonly #worker = clusterWorker()
  /** Whether the primary has ended, so that this worker must exit after its peers have stopped. */
  #isOrphan = false

  add(): SignalStop {
    const entry: Entry = { peer: undefined, isSignalled: this.#stoppingSince !== undefined }
    this.#entries.add(entry)
    this.#listen(true)
    return {
      started: (peer) => {
        entry.peer = peer
        if (entry.isSignalled) peer.stop(this.#stoppedBy).catch(() => {})
      },
      ended: () => {
        this.#entries.delete(entry)
        this.#listen(this.#entries.size > 0 || this.#stoppingSince !== undefined)
      },
    }
  }

  #listen(listens: boolean): void {
    if (listens === this.#isListening) return
    this.#isListening = listens
    for (const signal of signals) {
      // Run first, while the application's `once` listeners can still be counted.
      if (listens) process.prependListener(signal, this.#listeners[signal])
      else process.off(signal, this.#listeners[signal])
    }
    if (!listens) process.off('disconnect', this.#onDisconnect)
    else if (this.#worker) process.prependListener('disconnect', this.#onDisconnect)
  }

  readonly #onDisconnect = (): void => {
    if (this.#worker === undefined) return
    // Node's own listener comes next, and exits at once unless this says that the disconnect was meant.
    this.#isOrphan = !this.#worker.exitedAfterDisconnect
    this.#worker.exitedAfterDisconnect = true
    if (this.#stoppingSince !== undefined) return
    this.#stoppingSince = Number.POSITIVE_INFINITY
    this.#stoppedBy = this.#exitSignal = undefined
    void this.#stopAll()
  }

  readonly #listeners: Record<Signal, (name: string, mark?: unknown) => void> = {
    SIGTERM: (_, mark) => this.#onSignal('SIGTERM', mark === emulated),
    SIGINT: () => this.#onSignal('SIGINT'),
  }

  #onSignal(signal: Signal, isEmulated = false): void {
    const isUnhandled = process.listenerCount(signal) - exitHookListeners() <= 1
    const now = this.#clock.now()
    if (this.#stoppingSince === undefined) {
      this.#stoppingSince = isEmulated ? Number.POSITIVE_INFINITY : now
      this.#stoppedBy = signal
      this.#exitSignal = isUnhandled ? signal : undefined
      void this.#stopAll(signal)
      return
    }
    if (isEmulated) return
    this.#stoppingSince = Math.min(this.#stoppingSince, now)
    const isSecond = now - this.#stoppingSince >= duplicateMs
    if (isSecond) exitDelay.end()
    if (isUnhandled && this.#exitSignal === undefined) {
      // The application's handler has finished, removed itself and sent the signal again.
      this.#exitSignal = signal
    } else if (isUnhandled && isSecond) {
      this.#exit(signal)
    }
  }

  async #stopAll(signal?: Signal): Promise<void> {
    const others =
      signal && process.listeners(signal).filter((one) => one !== this.#listeners[signal])
    let warn: Stoppable['warn']
    process.off('uncaughtException', ignoreStopError).on('uncaughtException', ignoreStopError)
    for (const entry of this.#entries) entry.isSignalled = true
    // A peer that is still opening holds nothing, so the exit does not wait for it. It may finish
    // opening while the others stop, which is why this repeats.
    for (let peers = this.#takePeers(); peers.length > 0; peers = this.#takePeers()) {
      warn ??= peers.find((peer) => peer.warn)?.warn
      await Promise.allSettled(peers.map((peer) => peer.stop(this.#stoppedBy)))
      // Let the application's code that awaited the peers run before the exit.
      await new Promise<void>((resolve) => this.#clock.soon(resolve))
    }
    this.#stoppingSince = undefined
    if (this.#exitSignal !== undefined) return this.#exit(this.#exitSignal)
    if (this.#isOrphan) process.exit(0)
    this.#listen(this.#entries.size > 0)
    if (!signal || !others) return
    // With a new peer, the application runs on by intent.
    const warnIfIdle = () => this.#entries.size === 0 && warn?.(lingerText(signal, others))
    realTime.setTimeout(warnIfIdle, lingerMs).unref()
  }

  #takePeers(): Stoppable[] {
    const peers = [...this.#entries].flatMap(({ peer }) => peer ?? [])
    for (const entry of this.#entries) entry.peer = undefined
    return peers
  }

  #exit(signal: Signal): void {
    this.#listen(false)
    exitDelay.end()
    const code = 128 + constants.signals[signal]
    const raise = () => {
      this.#clock.setTimer(this.#clock.now() + deliveryMs, () => process.exit(code))
      // Call `signal-exit` directly, so that no other code runs after the `exit` listeners.
      if (!process.emit(signal, signal)) process.kill(process.pid, signal)
    }
    // A container's first process ends through `process.exit()`, which calls the listeners.
    if (process.pid === 1) raise()
    else runExitListeners(code, raise)
  }
}

function lingerText(signal: Signal, listeners: readonly { readonly name: string }[]): string {
  const names = listeners.flatMap(({ name }) => name || []).join(', ')
  const cause = `another listener of ${signal}${names && ` (${names})`} has not ended it`
  return `the process still runs ${lingerMs} ms after its peer has stopped, because ${cause}; remove that listener with process.off() and call it in stopOnSignal.afterDrain, as "Beside a library that listens for the signal" in docs/reference/shutdown.md shows, or call process.exit() in it if it is your own`
}

/** Whether SIGTERM is how this process is stopped, and would end it at once. */
export function lacksSigtermHandler(): boolean {
  const lacks = (signal: Signal) => process.listenerCount(signal) <= exitHookListeners()
  if (process.platform === 'win32' || !lacks('SIGTERM')) return false
  // pm2 sends SIGINT, and the primary of `node:cluster` may stop its workers with a message.
  if (process.env.pm_id !== undefined) return lacks('SIGINT')
  return clusterWorker() === undefined
}

/**
 * Counts the listeners of the package `signal-exit`, versions 3 and 4, which many libraries load. It
 * ends the process only if no other listener exists, so it is not a handler of the application.
 */
function exitHookListeners(): number {
  const emitters = [
    Reflect.get(process, '__signal_exit_emitter__'),
    Reflect.get(globalThis, Symbol.for('signal-exit emitter')),
  ]
  return emitters.reduce((sum, emitter) => sum + (Number(emitter?.count) || 0), 0)
}

/**
 * Stopping rejects a pending `await peer.ready()` and aborts work under a lock. If the application
 * does not catch that, Node would end the process as a crash, before the peers have left. Any other
 * error keeps its usual effect.
 */
function ignoreStopError(error: unknown): void {
  if (isCausedByStop(error) || process.listenerCount('uncaughtException') > 1) return
  process.off('uncaughtException', ignoreStopError)
  process.nextTick(() => {
    throw error
  })
}

function isCausedByStop(error: unknown): boolean {
  const chain = new Set([error])
  // Iterating over a set also visits what is added meanwhile, and a cycle ends.
  for (const link of chain) {
    const { code, cause } = Object(link)
    if (stopCodes.includes(code)) return true
    if (cause !== undefined) chain.add(cause)
  }
  return false
}
