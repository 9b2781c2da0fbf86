/** The kernel's `Lifelines` on real sockets. */
import { randomBytes } from 'node:crypto'
import type { LifelineAction, LifelineInput, Lifelines, TransportName } from '@quorate/kernel'
import { HeldLines } from './held-lines.ts'
import { kernelResets } from './loopback-trial.ts'
import { lifelineObstacle } from './obstacle.ts'
import type { WatchedLines } from './watched-lines.ts'

/** The way from a worker thread to the lines that the main thread holds. */
export interface MainThreadLines {
  readonly obstacle: Lifelines['obstacle']
  readonly open: (handle: (input: LifelineInput) => void) => Pick<HeldLines, 'perform'>
}

interface LifelineOptions {
  readonly transport?: TransportName
  readonly areLifelinesOptional?: boolean | undefined
  readonly mainThreadLines?: MainThreadLines
}

export class LifelinePort implements Lifelines {
  readonly obstacle: Lifelines['obstacle']
  readonly areOptional: boolean
  readonly #held: Pick<HeldLines, 'perform'>
  readonly #watched: WatchedLines
  readonly #handle: (input: LifelineInput) => void
  readonly #warn: (error: Error) => void
  /** The tokens whose dial waits for the trial on loopback. */
  readonly #waiting = new Set<string>()

  constructor(
    { transport, areLifelinesOptional = false, mainThreadLines: main }: LifelineOptions,
    watched: WatchedLines,
    handle: (input: LifelineInput) => void,
    warn: (error: Error) => void,
  ) {
    const obstacle = main === undefined ? lifelineObstacle() : main.obstacle
    this.obstacle = transport === 'quic' ? 'quic' : obstacle
    this.#held = main?.open(handle) ?? new HeldLines(handle)
    this.areOptional = areLifelinesOptional
    this.#watched = watched
    this.#handle = handle
    this.#warn = warn
    watched.handle = handle
    if (this.obstacle === undefined) void kernelResets()
  }

  readonly newToken = (): string => randomBytes(16).toString('hex')

  perform(action: LifelineAction): void {
    switch (action.type) {
      case 'warn':
        return this.#warn(new Error(action.text))
      case 'dial':
        return void this.#dial(action)
      case 'reset':
        this.#waiting.delete(action.token)
        return this.#held.perform({ type: 'reset', token: action.token })
      case 'watch':
        return this.#watched.watch(action.token, action.holder)
      default:
        return this.#watched.drop(action.token)
    }
  }

  async #dial(action: Extract<LifelineAction, { type: 'dial' }>): Promise<void> {
    const { token } = action
    this.#waiting.add(token)
    const isSafe = await kernelResets()
    if (!this.#waiting.delete(token)) return
    if (isSafe) this.#held.perform(action)
    else this.#handle({ type: 'lifeline', token, event: 'lost', cause: 'kernel' })
  }

  /** Resets all lines, held and watched. */
  reset(): void {
    this.#waiting.clear()
    this.#held.perform({ type: 'reset' })
    this.#watched.dropAll()
  }
}
