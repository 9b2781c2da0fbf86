/** Queries the system's name servers through c-ares, which needs no thread. */
import { Resolver } from 'node:dns/promises'
import { type Answer, isAbsence, lookupError, within } from './answer.ts'

export interface Channel extends Pick<Resolver, 'resolveSrv' | 'cancel'> {
  readonly resolve4: (name: string) => Promise<string[]>
  readonly resolve6: (name: string) => Promise<string[]>
}

/** Asks for the records of one full name. */
export type Query<T> = (channel: Channel, name: string) => Promise<readonly T[]>

/**
 * c-ares waits at least 250 ms for an answer and about doubles that with each round of its servers.
 * Node checks for timeouts every `timeout` ms. So a lost query is sent again after 300 ms, and a
 * silent server is given up after about 3 s. c-ares repeats a truncated answer over TCP.
 */
export function openChannel(): Resolver {
  return new Resolver({ timeout: 150, tries: 4 })
}

/** How long a search waits for a full name that it had to pass over the last time. */
const passOverMs = 100

export class NameServers {
  readonly #open: () => Channel
  readonly #channels = new Map<Channel, 'asking' | 'done'>()
  #isClosed = false

  constructor(open: () => Channel) {
    this.#open = open
  }

  /**
   * Returns the records of the first of the full names that has any, and that name. The result is
   * `absent` only if every name is. A name that fails is passed over, so a dead search domain does
   * no harm. The exception is `known`, the name that had the records the last time: a later name
   * could belong to another service.
   */
  async search<T>(
    candidates: readonly string[],
    query: Query<T>,
    known?: string,
  ): Promise<Answer<T> & { readonly name: string }> {
    const knownAt = known === undefined ? -1 : candidates.indexOf(known)
    const asked: Promise<Answer<T> & { readonly name: string }>[] = []
    for (const [i, name] of candidates.entries()) {
      const asking = this.#ask(name, query).then((answer) => ({ ...answer, name }))
      asked.push(asking)
      const answer = await (i < knownAt ? within(asking, passOverMs) : asking)
      if (answer?.type === 'found' || (answer?.type === 'failed' && i === knownAt)) return answer
    }
    const answers = await Promise.all(asked)
    const first = (type: Answer<T>['type']) => answers.find((answer) => answer.type === type)
    const none = { type: 'absent', error: lookupError('ENOTFOUND', ''), name: '' } as const
    return first('found') ?? first('failed') ?? first('absent') ?? none
  }

  close(): void {
    this.#isClosed = true
    for (const channel of this.#channels.keys()) channel.cancel()
    this.#channels.clear()
  }

  async #ask<T>(name: string, query: Query<T>): Promise<Answer<T>> {
    if (this.#isClosed) return { type: 'failed', error: lookupError('ECANCELLED', name) }
    for (const [old, state] of this.#channels) if (state === 'done') this.#channels.delete(old)
    let channel: Channel | undefined
    try {
      // Each query has a new channel. An old one would keep its name servers after the machine moves
      // to another network, and in some releases of Node it caches answers.
      channel = this.#open()
      this.#channels.set(channel, 'asking')
      const records = await query(channel, name)
      if (records.length > 0) return { type: 'found', records }
      return { type: 'absent', error: lookupError('ENODATA', name) }
    } catch (error) {
      return { type: isAbsence(error) ? 'absent' : 'failed', error: error as Error }
    } finally {
      if (channel !== undefined && !this.#isClosed) this.#channels.set(channel, 'done')
    }
  }
}
