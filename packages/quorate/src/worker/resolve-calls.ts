/** Lets the worker thread call `discovery.resolve`, which exists only in the main thread. */
import type { ResolveFunction } from '@quorate/runtime'

export interface ResolveRequest {
  /** `end-resolve`: the worker has stopped waiting. */
  readonly type: 'resolve' | 'end-resolve'
  readonly id: number
}

export type ResolveResponse = { readonly type: 'resolved'; readonly id: number } & (
  | { readonly entries: readonly string[] }
  | { readonly problem: string }
)

/** Runs in the worker thread. */
export class ResolveCaller {
  readonly #post: (request: ResolveRequest) => void
  readonly #waiting = new Map<number, PromiseWithResolvers<readonly string[]>>()
  #lastId = 0

  constructor(post: (request: ResolveRequest) => void) {
    this.#post = post
  }

  readonly resolve: ResolveFunction = ({ signal }) => {
    const id = ++this.#lastId
    const call = Promise.withResolvers<readonly string[]>()
    this.#waiting.set(id, call)
    signal.addEventListener('abort', () => {
      if (this.#waiting.delete(id)) this.#post({ type: 'end-resolve', id })
    })
    this.#post({ type: 'resolve', id })
    return call.promise
  }

  onResponse(response: ResolveResponse): void {
    const call = this.#waiting.get(response.id)
    this.#waiting.delete(response.id)
    if ('entries' in response) call?.resolve(response.entries)
    else call?.reject(new Error(response.problem))
  }
}

/** Runs in the main thread. */
export class ResolveCallee {
  readonly #resolve: ResolveFunction | undefined
  readonly #post: (response: ResolveResponse) => void
  readonly #running = new Map<number, AbortController>()

  constructor(resolve: ResolveFunction | undefined, post: (response: ResolveResponse) => void) {
    this.#resolve = resolve
    this.#post = post
  }

  onRequest({ type, id }: ResolveRequest): void {
    if (type === 'resolve') return void this.#call(id)
    this.#running.get(id)?.abort()
    this.#running.delete(id)
  }

  async #call(id: number): Promise<void> {
    const controller = new AbortController()
    this.#running.set(id, controller)
    try {
      const entries = (await this.#resolve?.({ signal: controller.signal })) as readonly string[]
      // The worker checks the entries. This throws for those that cannot be cloned.
      this.#post({ type: 'resolved', id, entries })
    } catch (error) {
      const problem =
        error instanceof Error ? error.message : 'it threw something that is not an Error'
      this.#post({ type: 'resolved', id, problem })
    } finally {
      this.#running.delete(id)
    }
  }
}
