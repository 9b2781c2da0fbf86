/**
 * Makes processes take turns at a compare-and-set. Without turns, the process nearest to the leader
 * wins every race and the others starve.
 *
 * A call that meets no competition writes nothing here. A call that loses a race, or sees others
 * waiting, takes a ticket (a sequential ephemeral key) and tries once its ticket is the first.
 *
 * Turns decide only the order of attempts. Safety rests on the check in each write, so a call may
 * always go without a turn: when the store has no space for a ticket, or the first process has
 * stalled.
 */
import { createHash } from 'node:crypto'
import type { RecipeState } from '../arguments.ts'
import { abandonKey } from '../ephemeral/removal.ts'
import { eachName } from '../keys/child-names.ts'
import { PeerCache } from '../peer/peer-cache.ts'
import { unlessAborted } from '../waiting/abort.ts'
import { Waiter } from '../waiting/waiter.ts'
import { runSerialized, type SerializeOptions } from './serialize.ts'

/** What a process remembers of one line between its calls. */
interface Line {
  readonly folder: string
  /** How many more calls take a ticket without losing a race first. */
  callsToQueue: number
  /** This process's last ticket, whose deletion may still be in flight. */
  returned: string | undefined
}

/**
 * Losing a race takes longer than several wins of the leader's process. So after any competition,
 * this many calls queue at once.
 */
const callsQueuedAtOnce = 8

const lines = new PeerCache<Line>('turns')

export interface TurnOptions extends Omit<SerializeOptions, 'path'> {
  /** The key that the calls compete for. */
  readonly path: string
  /** How long the first ticket may block the others before they remove it. */
  readonly maxWaitMs: number
  /** Wraps each wait for another process's ticket. */
  readonly whileBehind?: <T>(wait: Promise<T>) => Promise<T>
}

/**
 * Runs a call after this process's earlier calls on the same path, so that only the first of them
 * takes turns with other processes. Removes the call's ticket afterwards.
 */
export function withTurn<T>(
  state: RecipeState,
  options: TurnOptions,
  run: (turn: Turn) => Promise<T>,
): Promise<T> {
  return runSerialized(state, options, async () => {
    using turn = new Turn(state, options)
    return await run(turn)
  })
}

/** One call's position in the line. The call keeps it across attempts. */
export class Turn {
  readonly #state: RecipeState
  readonly #options: TurnOptions
  readonly #line: Line
  /** Resolves with the ticket's path, or with undefined if it could not be created. */
  #ticket: Promise<string | undefined> | undefined

  constructor(state: RecipeState, options: TurnOptions) {
    this.#state = state
    this.#options = options
    const { path } = options
    this.#line = lines.get(state, path, () => ({
      folder: folderOf(path),
      callsToQueue: 0,
      returned: undefined,
    }))
  }

  /** Resolves when the caller may try, or when `isUseful` says that it has nothing to try. */
  async wait(isUseful: () => boolean = () => true): Promise<void> {
    const { signal, maxWaitMs, whileBehind } = this.#options
    signal?.throwIfAborted()
    if (this.#line.callsToQueue > 0 || this.#first() !== undefined) this.#join()
    if (this.#ticket === undefined) return
    const own = await unlessAborted(this.#ticket, signal)
    while (own !== undefined && this.#isValid(own)) {
      const first = this.#first()
      if (first === undefined || first === own || !isUseful()) return
      this.#line.callsToQueue = callsQueuedAtOnce
      const causes = { paths: [first], afterMs: maxWaitMs, isUnref: true }
      const wait = new Waiter({ state: this.#state, signal }).wait(causes)
      const isOverdue = await (whileBehind?.(wait) ?? wait)
      signal?.throwIfAborted()
      if (isOverdue && isUseful()) abandonKey(this.#state, first)
    }
    this.#ticket = undefined
  }

  /** Reports a lost race. The call queues now, even if it must first wait for something to try. */
  lost(): void {
    this.#line.callsToQueue = callsQueuedAtOnce
    this.#join()
  }

  [Symbol.dispose](): void {
    if (this.#line.callsToQueue > 0) this.#line.callsToQueue--
    void this.#ticket?.then((path) => {
      if (path === undefined) return
      this.#line.returned = path
      abandonKey(this.#state, path)
    })
  }

  #join(): void {
    const kind = { ephemeral: true, sequential: true }
    // The attempt itself reports any lasting cause of a failure.
    this.#ticket ??= this.#state.create(`${this.#line.folder}/turn-`, new Uint8Array(), kind).then(
      ({ path }) => path,
      () => undefined,
    )
  }

  #isValid(path: string): boolean {
    const { session, local } = this.#state
    return session.status !== 'closed' && local.get(path) !== undefined
  }

  #first(): string | undefined {
    const { folder, returned } = this.#line
    for (const name of eachName(this.#state.local, folder)) {
      const path = `${folder}/${name}`
      if (path !== returned && this.#isValid(path)) return path
    }
    return undefined
  }
}

/** A hash keeps the ticket's path short, and outside the keys that applications watch. */
function folderOf(path: string): string {
  return `/recipes/turns/${createHash('sha256').update(path).digest('hex').slice(0, 16)}`
}
