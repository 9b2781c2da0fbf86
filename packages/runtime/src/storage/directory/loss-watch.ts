/** Keeps looking whether a directory in use has lost files, and lets writes wait while it has. */
import { clearTimeout, delay, setTimeout } from '../../time/real-time.ts'
import type { LostFiles } from './lost-files.ts'

const defaultLookEveryMs = 2_500

/** LevelDB replaces its files while a look reads the folder, so a second look must agree. */
const confirmMs = 50

export interface LossWatchOptions {
  readonly isAnyLost: LostFiles['isAnyLost']
  /** @default 2500 */
  readonly lookEveryMs?: number | undefined
}

export class LossWatch {
  isLost = false
  readonly #options: LossWatchOptions
  readonly #closed: AbortSignal
  readonly #onChange: () => void
  #looking: Promise<void> | undefined
  #timer: NodeJS.Timeout | undefined

  constructor(options: LossWatchOptions, closed: AbortSignal, onChange: () => void) {
    this.#options = options
    this.#closed = closed
    this.#onChange = onChange
    this.#lookLater()
    closed.addEventListener('abort', () => clearTimeout(this.#timer))
  }

  /** Updates `isLost`. A look at a dead mount takes a thread for good, so only one runs at a time. */
  async look(): Promise<void> {
    // A look that has begun may have seen the files before they went.
    await this.#looking
    this.#looking ??= this.#look().finally(() => {
      this.#looking = undefined
    })
    await this.#looking
  }

  /** Resolves once no file is lost, as after a directory was moved back. Rejects when closed. */
  async whole(): Promise<void> {
    while (this.isLost) await delay(this.#everyMs, undefined, { signal: this.#closed })
  }

  get #everyMs(): number {
    return this.#options.lookEveryMs ?? defaultLookEveryMs
  }

  async #look(): Promise<void> {
    const { isAnyLost } = this.#options
    if ((await isAnyLost()) !== !this.isLost) return
    await delay(confirmMs)
    if ((await isAnyLost()) !== !this.isLost || this.#closed.aborted) return
    this.isLost = !this.isLost
    this.#onChange()
  }

  #lookLater(): void {
    if (this.#closed.aborted) return
    const look = () => void this.look().then(() => this.#lookLater())
    this.#timer = setTimeout(look, this.#everyMs).unref()
  }
}
