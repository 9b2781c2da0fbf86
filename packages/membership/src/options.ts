/**
 * The options and tuning values of the membership machine. Durations derive from the cluster's
 * probe interval and timeout, so one timing preset scales them all.
 */
import {
  type Address,
  type Instant,
  optionError,
  type PeerId,
  parseAddress,
  type Random,
  type Timing,
} from '@quorate/kernel'
import { byteLength, maxIdBytes, maxMetadataBytes, maxTextBytes } from './limits.ts'

export interface MembershipOptions {
  /** Datagrams of clusters with another name are dropped. */
  readonly cluster: string
  readonly id: PeerId
  /** The address at which others reach this peer. */
  readonly address: Address
  /** A display name. */
  readonly name: string
  /** This peer's initial application metadata, at most 512 bytes. @default none */
  readonly metadata?: Uint8Array | undefined
  readonly timing: Pick<Timing, 'probeIntervalMs' | 'probeTimeoutMs'>
  readonly random: Random
  readonly now: Instant
  /**
   * Whether each member must have answered this peer itself, even while many are joining.
   * @internal
   */
  readonly verifiesAll?: () => boolean
}

/** Derived tuning values. "Interval" below means the cluster's probe interval. */
export interface Pace {
  readonly probeIntervalMs: number
  readonly probeTimeoutMs: number
  /**
   * Other evidence that a member is alive replaces its probe if that is due within this time: a
   * third of an interval, which is longer than the pause between two heartbeats in every preset.
   */
  readonly skipWindowMs: number
  /** No probe is skipped if the member's last direct ack is older than this: 10 intervals. */
  readonly pathProofMs: number
  /**
   * How many members relay an indirect probe (SWIM's k). More relays tolerate more loss but cost
   * more datagrams after each unanswered probe. @default 3
   */
  readonly indirectProbes: number
  /** For how long probes open no link after a sign of overload: 25 intervals, 5 s on a LAN. */
  readonly dialPauseMs: number
  /**
   * The minimum time from suspicion to death is 3.5 · log10(n + 1) intervals, five times what a
   * refutation needs to spread, but never below this floor. The floor is 10 intervals or 2 s,
   * whichever is shorter: a stall that a peer should survive. A lower value detects silent crashes
   * sooner.
   */
  readonly suspicionFloorMs: number
  readonly suspicionMultiplier: number
  /**
   * An unconfirmed suspicion lasts this many times the minimum, and shrinks as others confirm it
   * (Lifeguard §IV-B). @default 2
   */
  readonly suspicionStretch: number
  /** The confirmations needed to reduce a suspicion to its minimum. @default 2 */
  readonly confirmations: number
  /** The suspicion timeout when there is evidence of a crash: 3 intervals. */
  readonly crashSuspicionMs: number
  /** Crash reports, including the first, needed to declare death. Fewer in a smaller group. */
  readonly crashWitnesses: number
  /** Members sent first-hand crash evidence at once, so confirmations meet quickly. @default 8 */
  readonly crashFanout: number
  /** Each peer sends an update multiplier · ceil(log2(n + 1)) times (SWIM §4.1). @default 3 */
  readonly transmitMultiplier: number
  /**
   * How often queued updates go to `gossipFanout` members: a fifth of an interval, as in
   * memberlist. Up to five times longer while updates keep arriving.
   */
  readonly gossipIntervalMs: number
  readonly gossipFanout: number
  /** How long a wave lasts after its latest join or change: 15 intervals. */
  readonly waveMs: number
  /** How often to compare views with a random member: 25 intervals, 5 s on a LAN. */
  readonly syncIntervalMs: number
  /** How often to probe a dead member, so that healed partitions merge: 5 intervals. */
  readonly deadProbeIntervalMs: number
  /** How long to remember members that died or left: 300 intervals, 60 s on a LAN. */
  readonly tombstoneMs: number
  /** How long a dead member still receives gossip: 150 intervals, 30 s on a LAN. */
  readonly gossipToDeadMs: number
  /**
   * After a tombstone expires, its address is retried after 150 intervals (30 s on a LAN), backing
   * off to 1,500 intervals (5 min). Slower retries heal a long partition later. Faster ones waste
   * datagrams on peers that will never answer.
   */
  readonly bookFirstMs: number
  readonly bookSlowestMs: number
  /** Such an address is dropped after two days, which outlasts a night or a day off. */
  readonly bookKeepMs: number
  /**
   * The first pause between joins to an address. After five tries it doubles up to `joinSlowestMs`.
   */
  readonly joinRetryMs: number
  readonly joinSlowestMs: number
  /** An address that has not answered for 1,500 intervals (5 min) is forgotten. */
  readonly joinPatienceMs: number
  /** The pause between the three leave rounds, each sent to three members: a quarter interval. */
  readonly leaveRoundMs: number
  /** A tick later than this means that the peer was stalled. Timeouts exclude that time. */
  readonly stallMs: number
  /** A tick later than this worsens the local health score: half a probe timeout. */
  readonly lateMs: number
  /**
   * How long a relay waits for the target before it sends a nack: three quarters of a probe
   * timeout. The prober waits at least a full timeout, so the nack arrives in time.
   */
  readonly nackMs: number
}

/** Checks the options and derives the pace. */
export function resolvePace(options: MembershipOptions): Pace {
  const { cluster, id, name, address, metadata, timing } = options
  checkText('cluster', cluster)
  checkText('id', id, maxIdBytes)
  checkText('name', name)
  checkText('address', address)
  if ((metadata?.length ?? 0) > maxMetadataBytes) {
    throw optionError('metadata', metadata, `at most ${maxMetadataBytes} bytes`)
  }
  if (parseAddress(address) === undefined) throw optionError('address', address, 'host:port')
  const { probeIntervalMs, probeTimeoutMs } = timing
  if (!(probeTimeoutMs > 0) || !(probeIntervalMs > probeTimeoutMs)) {
    const rule = `more than 0 and less than probeIntervalMs (${probeIntervalMs})`
    throw optionError('timing.probeTimeoutMs', probeTimeoutMs, rule)
  }
  return {
    probeIntervalMs,
    probeTimeoutMs,
    skipWindowMs: probeIntervalMs / 3,
    pathProofMs: 10 * probeIntervalMs,
    indirectProbes: 3,
    dialPauseMs: 25 * probeIntervalMs,
    suspicionFloorMs: Math.min(10 * probeIntervalMs, 2_000),
    suspicionMultiplier: 3.5,
    suspicionStretch: 2,
    confirmations: 2,
    crashSuspicionMs: 3 * probeIntervalMs,
    crashWitnesses: 3,
    crashFanout: 8,
    transmitMultiplier: 3,
    gossipIntervalMs: probeIntervalMs / 5,
    gossipFanout: 3,
    waveMs: 15 * probeIntervalMs,
    syncIntervalMs: 25 * probeIntervalMs,
    deadProbeIntervalMs: 5 * probeIntervalMs,
    tombstoneMs: 300 * probeIntervalMs,
    gossipToDeadMs: 150 * probeIntervalMs,
    bookFirstMs: 150 * probeIntervalMs,
    bookSlowestMs: 1_500 * probeIntervalMs,
    bookKeepMs: 48 * 60 * 60_000,
    joinRetryMs: probeIntervalMs,
    joinSlowestMs: 25 * probeIntervalMs,
    joinPatienceMs: 1_500 * probeIntervalMs,
    leaveRoundMs: probeIntervalMs / 4,
    stallMs: probeTimeoutMs,
    lateMs: probeTimeoutMs / 2,
    nackMs: 0.75 * probeTimeoutMs,
  }
}

function checkText(option: string, text: string, most = maxTextBytes): void {
  const length = byteLength(text)
  if (length > 0 && length <= most) return
  throw optionError(option, text, `a string of 1 to ${most} bytes in UTF-8`)
}
