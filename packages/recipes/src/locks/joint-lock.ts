/** A lock that consists of several wait queues: one for each name, or two for a long name. */
import type { AbortOptions } from 'quorate'
import { checkOptions } from '../arguments.ts'
import type { Held } from '../ephemeral/held.ts'
import { longestKey, recipePath, shortPath } from '../names/recipe-keys.ts'
import type { KeyPeer } from '../values/key-peer.ts'
import { isRefusal } from '../values/outcomes.ts'
import { JointQueue } from './joint-queue.ts'
import { exclusive } from './rules.ts'
import { type ForceReleaseOptions, type QueueEntry, WaitQueue, waitChannels } from './wait-queue.ts'

export class JointLock {
  readonly #peer: KeyPeer
  readonly #paths: readonly { readonly own: string; readonly short: string | undefined }[]

  constructor(peer: KeyPeer, names: readonly string[]) {
    this.#peer = peer
    this.#paths = [...new Set(names)].map((name) => ({
      own: recipePath('locks', name),
      short: shortPath('locks', name),
    }))
  }

  acquire(options: AbortOptions): Promise<Held> {
    const wait = { peer: this.#peer.id, mode: 'lock' }
    return waitChannels.tracePromise(() => this.#acquire(options), wait)
  }

  async #acquire(options: AbortOptions): Promise<Held> {
    checkOptions(options)
    return await new JointQueue(this.#peer, await this.#folders(options)).acquire(options.signal)
  }

  async tryAcquire(options: AbortOptions): Promise<Held | undefined> {
    checkOptions(options)
    return await new JointQueue(this.#peer, await this.#folders(options)).tryAcquire(options.signal)
  }

  async queue(options: AbortOptions): Promise<QueueEntry[]> {
    checkOptions(options)
    const queues = await this.#queues(options)
    return (await Promise.all(queues.map((queue) => queue.queue(options)))).flat()
  }

  async forceRelease(options: ForceReleaseOptions): Promise<QueueEntry[]> {
    checkOptions(options, 'entry')
    const queues = await this.#queues(options)
    return (await Promise.all(queues.map((queue) => queue.forceRelease(options)))).flat()
  }

  async #queues(options: AbortOptions): Promise<WaitQueue[]> {
    const folders = await this.#folders(options)
    return folders.map(
      (folder) => new WaitQueue(this.#peer, { folder, rules: { lock: exclusive } }),
    )
  }

  /**
   * All callers of a long name meet at its short path, whatever the limit is or becomes. If the
   * name's own path fits the limit they take that too, because an earlier release takes only that.
   */
  async #folders({ signal }: AbortOptions): Promise<string[]> {
    // A peer knows the cluster's limit only once it has joined.
    if (this.#paths.some(({ short }) => short !== undefined))
      await this.#peer.state.sync({ signal })
    return this.#paths.flatMap(({ own, short }) => {
      if (short === undefined) return [own]
      return this.#fits(own) ? [short, own] : [short]
    })
  }

  #fits(folder: string): boolean {
    try {
      this.#peer.state.local.get(longestKey('locks', folder))
      return true
    } catch (error) {
      if (isRefusal(error, 'ERR_QUORATE_PATH')) return false
      throw error
    }
  }
}
