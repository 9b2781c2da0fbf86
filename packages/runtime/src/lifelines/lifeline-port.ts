/** The kernel's `Lifelines` on real sockets. */
import { randomBytes } from 'node:crypto'
import type { LifelineAction, LifelineInput, Lifelines, TransportName } from '@quorate/kernel'
import { HeldLines } from './held-lines.ts'
import { lifelineObstacle } from './obstacle.ts'
import type { WatchedLines } from './watched-lines.ts'

/** The way from a worker thread to the lines that the main thread holds. */
export interface MainThreadLines {
  readonly obstacle: Lifelines['obstacle']
  readonly open: (handle: (input: LifelineInput) => void) => Pick<HeldLines, 'perform'>
}

interface LifelineOptions {
  readonly transport?: TransportName
  readonly mainThreadLines?: MainThreadLines
}

export class LifelinePort implements Lifelines {
  readonly obstacle: Lifelines['obstacle']
  readonly #held: Pick<HeldLines, 'perform'>
  readonly #watched: WatchedLines
  readonly #warn: (error: Error) => void

  constructor(
    { transport, mainThreadLines: main }: LifelineOptions,
    watched: WatchedLines,
    handle: (input: LifelineInput) => void,
    warn: (error: Error) => void,
  ) {
    const obstacle = main === undefined ? lifelineObstacle() : main.obstacle
    this.obstacle = transport === 'quic' ? 'quic' : obstacle
    this.#held = main?.open(handle) ?? new HeldLines(handle)
    this.#watched = watched
    this.#warn = warn
    watched.handle = handle
  }

  readonly newToken = (): string => randomBytes(16).toString('hex')

  perform(action: LifelineAction): void {
    if (action.type === 'warn') this.#warn(new Error(action.text))
    else if (action.type === 'dial') this.#held.perform(action)
    else if (action.type === 'reset') this.#held.perform({ type: 'reset', token: action.token })
    else this.#watched[action.type](action.token)
  }

  /** Resets all lines, held and watched. */
  reset(): void {
    this.#held.perform({ type: 'reset' })
    this.#watched.dropAll()
  }
}
