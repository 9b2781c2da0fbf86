/**
 * The messages between election machines. The link authenticates the sender, so no message names
 * it. Only a ring token, which is forwarded, names the voter whose rank it carries.
 */
import { type PeerId, type Term, unreachable } from '@quorate/kernel'
import type { Position, ReportedRank } from './campaign/rank.ts'

/**
 * The messages that decide which voter campaigns: ELECTION and OK for bully (Garcia-Molina 1982),
 * and the token for ring (Chang-Roberts 1979).
 */
export type StrategyMessage =
  /** Bully: the sender believes the leader is gone, and asks whether the receiver outranks it. */
  | ({ readonly type: 'ask'; readonly term: Term } & ReportedRank)
  | { readonly type: 'answer'; readonly term: Term; readonly outranks: boolean }
  /**
   * Ring: the highest rank so far. The receiver forwards this rank or its own, whichever is higher.
   */
  | ({ readonly type: 'token'; readonly term: Term; readonly origin: PeerId } & ReportedRank)

/** The messages that transfer leadership from the leader to a voter of its choice. */
export type TransferMessage =
  /** The leader of `term` asks the target whether it reaches a majority. */
  | { readonly type: 'prepare'; readonly term: Term }
  /**
   * Whether a majority answered the target. `term` repeats the request's. It also acknowledges a
   * `hand-over`.
   */
  | { readonly type: 'prepared'; readonly term: Term; readonly isReady: boolean }
  /**
   * TimeoutNow: the leader of `term` has stepped down and ended its lease. Campaign immediately.
   */
  | { readonly type: 'hand-over'; readonly term: Term }

export type ElectionMessage =
  | StrategyMessage
  | TransferMessage
  /**
   * Asks whether the receiver would vote for the sender in `term`. It changes no peer's term. With
   * `transferOf`, it only checks that the sender reaches a majority, for the leader of that term.
   */
  | ({
      readonly type: 'pre-vote-request'
      readonly term: Term
      readonly transferOf?: Term
    } & ReportedRank)
  /** `term` and `transferOf` repeat the request's. */
  | {
      readonly type: 'pre-vote'
      readonly term: Term
      readonly granted: boolean
      readonly transferOf?: Term
    }
  /** `handedOver`: the leader of that term stepped down and told the sender to campaign. */
  | {
      readonly type: 'vote-request'
      readonly term: Term
      readonly last: Position
      readonly handedOver?: Term
    }
  /** `term` repeats the request's. A granted vote is durable at the sender. */
  | {
      readonly type: 'vote'
      readonly term: Term
      readonly granted: boolean
      /** The time since the sender last heard from a leader, or led. Omitted if it does not know. */
      readonly contactAgeMs?: number
    }
  /** A heartbeat from the leader of `term`. Round numbers increase within a term. */
  | {
      readonly type: 'beat'
      readonly term: Term
      readonly round: number
      /** The stickiness on which the leader bases this round's lease. */
      readonly electionTimeoutMs?: number
      /** The length of the leader's stalls, while it keeps stalling. It asks for the receiver's. */
      readonly stallMs?: number
    }
  | {
      readonly type: 'beat-ack'
      readonly term: Term
      readonly round: number
      /** Repeats the heartbeat's value if it exceeds the usual one. */
      readonly electionTimeoutMs?: number
      /** The sender's longest recent stall, if it has one or was asked. */
      readonly stallMs?: number
    }
  /** The receiver used a stale term. `term` is the sender's. */
  | { readonly type: 'stale'; readonly term: Term }

/** The highest term that the message mentions; 0 if none. */
export function termIn(message: ElectionMessage): Term {
  return 'term' in message ? message.term : 0
}

/**
 * The term that the message commits its sender to, which must be durable before the message is
 * sent. Undefined if the message only names or repeats a term that the sender need not be in.
 */
export function termSpokenIn(message: ElectionMessage): Term | undefined {
  switch (message.type) {
    case 'answer':
    case 'prepared':
    case 'pre-vote-request':
    case 'pre-vote':
      return undefined
    case 'vote':
      return message.granted ? message.term : undefined
    case 'ask':
    case 'token':
    case 'prepare':
    case 'hand-over':
    case 'vote-request':
    case 'beat':
    case 'beat-ack':
    case 'stale':
      return message.term
    default:
      return unreachable(message)
  }
}
