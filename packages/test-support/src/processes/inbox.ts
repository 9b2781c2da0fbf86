/** Keeps the messages of a child process, in order, until its parent takes them. */
import { EventEmitter, once } from 'node:events'

export class Inbox<Message> {
  readonly #kept: Message[] = []
  readonly #changes = new EventEmitter()
  #failure: Error | undefined

  put(message: Message): void {
    this.#kept.push(message)
    this.#changes.emit('change')
  }

  /** From now on, `take` rejects with `error` instead of waiting. */
  fail(error: Error): void {
    this.#failure = error
    this.#changes.emit('change')
  }

  /** Removes and returns the first message that matches. After `limitMs`, rejects with `late()`. */
  async take(
    matches: (message: Message) => boolean,
    limitMs: number,
    late: () => Error,
  ): Promise<Message> {
    const signal = AbortSignal.timeout(limitMs)
    for (;;) {
      const index = this.#kept.findIndex(matches)
      if (index >= 0) return this.#kept.splice(index, 1)[0] as Message
      if (this.#failure !== undefined) throw this.#failure
      await once(this.#changes, 'change', { signal }).catch(() => Promise.reject(late()))
    }
  }
}
