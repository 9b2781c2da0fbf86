/**
 * The line of workers that have a free slot. Only the first one claims items, and then goes to the
 * back. Workers therefore share the items, claim them in order, and do not race for the same ones.
 * A worker that finds the line empty claims without joining it.
 *
 * The line decides only who tries. Safety rests on the checks in each claim, so a worker may go
 * without a ticket in a full store, and may remove the ticket of a worker that has stalled.
 */

import { abandonKey } from '../../ephemeral/removal.ts'
import { countNames } from '../../keys/child-names.ts'
import type { KeyState } from '../../peer/key-peer.ts'
import { unlessAborted } from '../../waiting/abort.ts'
import { empty } from '../steps.ts'

export class WorkerLine {
  readonly #state: KeyState
  readonly #folder: string
  #ticket: { readonly path: string; readonly session: string } | undefined
  /** The last ticket that this worker removed, whose deletion may still be in flight. */
  #removed: string | undefined

  constructor(state: KeyState, folder: string) {
    this.#state = state
    this.#folder = folder
  }

  get isJoined(): boolean {
    return this.#ticket !== undefined && this.#state.local.get(this.#ticket.path) !== undefined
  }

  /** How many workers share the waiting items, including this one. */
  get length(): number {
    return Math.max(1, countNames(this.#state.local, this.#folder))
  }

  /** The ticket of the worker whose turn it is. Undefined if this worker may claim. */
  get ahead(): string | undefined {
    const first = this.#state.local
      .children(this.#folder, { limit: 2 })
      .names.map((name) => `${this.#folder}/${name}`)
      .find((path) => path !== this.#removed)
    return first === this.#ticket?.path ? undefined : first
  }

  /** Returns false if the ticket could not be created, or if `signal` aborts first. */
  async join(signal: AbortSignal): Promise<boolean> {
    const kind = { ephemeral: true, sequential: true }
    const create = async () => {
      const { path } = await this.#state.create(`${this.#folder}/worker-`, empty, kind)
      this.#ticket = { path, session: this.#state.session.id }
      if (signal.aborted) this.leave()
      return true
    }
    // The claim reports any lasting cause of a failure.
    return await unlessAborted(create(), signal).catch(() => false)
  }

  leave(): void {
    if (this.#ticket === undefined) return
    const { path, session } = this.#ticket
    this.#ticket = undefined
    this.#removed = path
    abandonKey(this.#state, path, session)
  }

  /** Removes the ticket of a worker that does not use its turn. That worker joins again when it can. */
  skip(path: string): void {
    this.#removed = path
    abandonKey(this.#state, path)
  }
}
