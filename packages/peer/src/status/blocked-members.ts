/** Warns of other members whose worker thread reports a blocked main thread. */
import { decodeTags } from '@quorate/cluster'
import type { Instant, PeerId } from '@quorate/kernel'
import type { Member } from '@quorate/membership'
import type { PeerHost } from '../contract/peer-host.ts'

/** A warning is repeated sooner only for a block that is twice as long. */
const repeatMs = 600_000

type Warn = (text: string, fields: { member: string; blockedMs: number }) => void

/** Undefined unless the member is alive and reports a block. A killed member keeps its last tags. */
export function blockedSecondsOf({
  status,
  tags,
}: Pick<Member, 'status' | 'tags'>): number | undefined {
  return status === 'alive' ? decodeTags(tags).mainBlockedSeconds : undefined
}

export function describeBlock(name: string, seconds: number): string {
  return `the main thread of ${name} has been blocked for at least ${seconds} s, while its worker thread keeps its locks, shards and schedules`
}

export const blockRemedy = 'if it hangs, end that process with SIGKILL, and add a liveness check'

export class BlockedMembers {
  readonly #host: Pick<PeerHost, 'id' | 'clock'>
  readonly #warn: Warn
  readonly #warned = new Map<PeerId, { readonly seconds: number; readonly at: Instant }>()

  constructor(host: Pick<PeerHost, 'id' | 'clock'>, warn: Warn) {
    this.#host = host
    this.#warn = warn
  }

  onMember({ id, name, status, tags }: Member): void {
    if (status === 'dead' || status === 'left') this.#warned.delete(id)
    const seconds = blockedSecondsOf({ status, tags })
    // This peer learns of its own block only after the block has ended.
    if (seconds === undefined || id === this.#host.id) return
    const now = this.#host.clock.now()
    const last = this.#warned.get(id)
    if (last !== undefined && seconds < 2 * last.seconds && now < last.at + repeatMs) return
    this.#warned.set(id, { seconds, at: now })
    const fields = { member: name, blockedMs: 1_000 * seconds }
    this.#warn(`${describeBlock(name, seconds)}; ${blockRemedy}`, fields)
  }
}
