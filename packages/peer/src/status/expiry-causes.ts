/** Guesses why this peer's session has expired, from the notices that came shortly before. */
import type { Clock, Instant, Timing } from '@quorate/kernel'

const texts = {
  moved: "this peer's address changed",
  suspended: 'the machine was suspended, or its clock jumped',
  stalled: 'the process was paused, or its event loop was blocked; check its CPU and memory',
  ended: 'the cluster was lost or replaced, or it took this peer for crashed or removed',
  'no-leader':
    "this peer reached no leader; check the network, and the voters' processes and disks",
  unanswered: "the leader did not renew it in time; check the network and the voters' disks",
} as const

type Cause = keyof typeof texts

export interface Expiry {
  readonly cause: Cause
  readonly text: string
}

export class ExpiryCauses {
  readonly #clock: Pick<Clock, 'now'>
  readonly #timing: () => Pick<Timing, 'sessionTimeoutMs'>
  readonly #seenAt = new Map<Cause, Instant>()

  constructor(clock: Pick<Clock, 'now'>, timing: () => Pick<Timing, 'sessionTimeoutMs'>) {
    this.#clock = clock
    this.#timing = timing
  }

  onMark(mark: string): void {
    if (mark === 'own-address-changed') this.#seenAt.set('moved', this.#clock.now())
    else if (mark === 'suspension-noticed') this.#seenAt.set('suspended', this.#clock.now())
  }

  onStall(ms: number): void {
    if (ms >= this.#timing().sessionTimeoutMs / 2) this.#seenAt.set('stalled', this.#clock.now())
  }

  /** Explains the end of a session that was valid until `deadline`. */
  explain(deadline: Instant, hasLeader: boolean): Expiry {
    const now = this.#clock.now()
    const since = now - this.#timing().sessionTimeoutMs
    const seen = (['moved', 'suspended', 'stalled'] as const).find(
      (one) => (this.#seenAt.get(one) ?? since) > since,
    )
    this.#seenAt.clear()
    const silence = hasLeader ? 'unanswered' : 'no-leader'
    const cause = seen ?? (now < deadline ? 'ended' : silence)
    return {
      cause,
      text: `the session expired, with its locks and ephemeral keys; likely cause: ${texts[cause]}`,
    }
  }
}
