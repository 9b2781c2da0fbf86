/**
 * Paces datagrams to ports that are probably closed: those of dead members and of silent seeds.
 *
 * A host answers such a datagram with an ICMP "port unreachable" error. Linux sends each remote IPv4
 * address a burst of six such errors and then one a second (`net.ipv4.icmp_ratelimit`). Crash evidence
 * needs one of them, so probes must leave some for the live members on that host.
 *
 * A datagram is not delayed if:
 * - its host has no live member. No crash needs proof there, and partitions heal at full speed.
 * - it stays on this machine. Linux does not limit errors on loopback, so the live members of a paced
 *   host still probe its other ports at full speed and gossip what they find.
 * - a live member has taken over its address. The port is open then.
 */
import { type Address, earliest, type Instant } from '@quorate/kernel'
import { isLive, type Member } from '../view/member.ts'

/** All members on one machine together use at most half of the errors that a host earns back. */
const intervalPerLocalMemberMs = 2_000

/** Further addresses of a host are skipped. Their senders try again anyway. */
const maxWaitingPerHost = 256

interface HostQueue {
  nextAt: Instant
  /** The latest datagram for each address. The address that has waited longest comes first. */
  readonly waiting: Map<Address, () => void>
}

export class HostPacer {
  #ownHost: string
  readonly #members: () => readonly Member[]
  readonly #queues = new Map<string, HostQueue>()

  /** `members` returns all known members, this peer included. */
  constructor(ownAddress: Address, members: () => readonly Member[]) {
    this.#ownHost = hostOf(ownAddress)
    this.#members = members
  }

  moveTo(ownAddress: Address): void {
    this.#ownHost = hostOf(ownAddress)
  }

  /** Calls `send` now, or from a later `flush` when it is the address's turn. */
  submit(address: Address, send: () => void, now: Instant): void {
    if (!this.#isPaced(address)) {
      send()
      return
    }
    const host = hostOf(address)
    // The first datagram waits too: the limit may be used up from before the host had a live member.
    const queue = this.#queues.get(host) ?? { nextAt: now + this.#intervalMs(), waiting: new Map() }
    this.#queues.set(host, queue)
    const { waiting } = queue
    if (waiting.has(address) || waiting.size < maxWaitingPerHost) waiting.set(address, send)
  }

  /** Sends one waiting datagram to each host whose interval has passed. */
  flush(now: Instant): void {
    for (const [host, queue] of this.#queues) {
      if (now < queue.nextAt) continue
      for (const [address, send] of queue.waiting) {
        queue.waiting.delete(address)
        send()
        if (this.#isPaced(address)) break
      }
      if (queue.waiting.size === 0) this.#queues.delete(host)
      else queue.nextAt = now + this.#intervalMs()
    }
  }

  deadline(): Instant | undefined {
    let first: Instant | undefined
    for (const { nextAt } of this.#queues.values()) first = earliest(first, nextAt)
    return first
  }

  #isPaced(address: Address): boolean {
    const host = hostOf(address)
    if (host === this.#ownHost || host.startsWith('127.')) return false
    const live = this.#liveOn(host)
    return live.length > 0 && live.every((member) => member.address !== address)
  }

  /** The limit is per source address, so the members on this machine share it. */
  #intervalMs(): number {
    return intervalPerLocalMemberMs * Math.max(1, this.#liveOn(this.#ownHost).length)
  }

  #liveOn(host: string): Member[] {
    const prefix = `${host}:`
    return this.#members().filter((member) => isLive(member) && member.address.startsWith(prefix))
  }
}

function hostOf(address: Address): string {
  return address.slice(0, address.lastIndexOf(':'))
}
