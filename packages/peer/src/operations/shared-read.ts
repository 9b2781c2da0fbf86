/**
 * A group of linearizable reads made in one synchronous run. One query to the state machine serves
 * them all, because each reads the copy at the moment the machine declares it up to date.
 */

/** One waiting caller. */
export interface Reader {
  readonly take: () => unknown
  readonly resolve: (taken: never) => void
  readonly reject: (reason: unknown) => void
  /** Its index among the readers. */
  readonly index: number
  /** Removes the abort listener, if the read has a signal. */
  finished: (() => void) | undefined
}

export class SharedRead {
  /** In call order. A finished reader's entry is undefined. */
  readonly #readers: (Reader | undefined)[] = []
  readonly #all: { open: number }
  #open = 0

  /** The id under which the machine answers. Undefined until the query is dispatched. */
  id: number | undefined

  /** `all` counts the waiting readers across all shared reads. */
  constructor(all: { open: number }) {
    this.#all = all
  }

  get isEmpty(): boolean {
    return this.#open === 0
  }

  add<T>(take: () => T, resolve: (taken: T) => void, reject: Reader['reject']): Reader {
    const reader = { take, resolve, reject, index: this.#readers.length, finished: undefined }
    this.#readers.push(reader)
    this.#open++
    this.#all.open++
    return reader
  }

  drop(reader: Reader, reason: unknown): void {
    this.#finish(reader)
    reader.reject(reason)
  }

  /** Reads the copy at the moment the machine declares it up to date. */
  take(): void {
    for (const reader of this.#readers) {
      if (reader === undefined) continue
      this.#finish(reader)
      try {
        reader.resolve(reader.take() as never)
      } catch (error) {
        // Copying can run out of memory. That must not affect the other readers.
        reader.reject(error)
      }
    }
  }

  reject(reason: unknown): void {
    for (const reader of this.#readers) if (reader !== undefined) this.drop(reader, reason)
  }

  #finish({ index, finished }: Reader): void {
    this.#readers[index] = undefined
    this.#open--
    this.#all.open--
    finished?.()
  }
}
