/**
 * Finds the moment at which a silent network carries packets again, and tells that from the end of
 * a pause. A test pings a member once over the link, and then by datagram until any ping is answered.
 * A paused or overloaded member answers the first pings, however late. A silent network has lost them.
 */
import { earliest, type Instant, type PeerId } from '@quorate/kernel'

/** The answer to a later ping than these shows a silence. Fewer may be lost by chance. */
const earlyPings = 3
const maxPings = 40
/** Each test may end in a handshake, and too many at once would stall this peer. */
const maxTests = 16

interface Test {
  readonly sequences: number[]
  readonly intervalMs: number
  dueAt: Instant
  isAnswered: boolean
}

export class PathTests {
  readonly #ping: (peer: PeerId, isByStream: boolean) => number
  readonly #tests = new Map<PeerId, Test>()

  /** `ping` sends a ping and returns its sequence number. */
  constructor(ping: (peer: PeerId, isByStream: boolean) => number) {
    this.#ping = ping
  }

  start(peer: PeerId, forMs: number, now: Instant): void {
    if (this.#tests.has(peer) || this.#tests.size >= maxTests) return
    const sequences = [this.#ping(peer, true)]
    this.#tests.set(peer, {
      sequences,
      intervalMs: forMs / maxPings,
      dueAt: now,
      isAnswered: false,
    })
  }

  end(peer: PeerId): void {
    this.#tests.delete(peer)
  }

  onAck(peer: PeerId, sequence: number, now: Instant): void {
    const test = this.#tests.get(peer)
    if (test === undefined || !test.sequences.includes(sequence)) return
    if (test.sequences.indexOf(sequence) < earlyPings) return this.end(peer)
    // After a pause, all answers come at once, and this one may have overtaken the first.
    if (!test.isAnswered) test.dueAt = now + test.intervalMs / 4
    test.isAnswered = true
  }

  /** Returns the members that datagrams reach again, while their links are still silent. */
  tick(now: Instant): PeerId[] {
    const returned: PeerId[] = []
    for (const [peer, test] of this.#tests) {
      if (now < test.dueAt) continue
      test.dueAt = now + test.intervalMs
      if (test.isAnswered) returned.push(peer)
      if (test.isAnswered || test.sequences.length > maxPings) this.end(peer)
      else test.sequences.push(this.#ping(peer, false))
    }
    return returned
  }

  deadline(): Instant | undefined {
    let first: Instant | undefined
    for (const { dueAt } of this.#tests.values()) first = earliest(first, dueAt)
    return first
  }
}
