/** The rules that decide when a peer's data is useless. `Rejoin` does the rest. */
import type { Instant } from '@quorate/kernel'
import type { Member } from '@quorate/membership'
import type { RejoinCause } from '../contract/cluster.ts'
import type { Tags } from '../wire/tags.ts'
import type { JoinChoice } from './join-choice.ts'

/** What a leader said of itself while it held its lease and had committed an entry of its term. */
export interface LeaderAnswer {
  readonly id: string
  readonly name: string
  readonly cluster: string
  readonly epoch: number
  readonly settings: Uint8Array
  /** Whether its cluster is known to have had a second device. */
  readonly hasHadSeveral: boolean
}

export interface RejoinRule {
  /** Whether to ask this live voter if it leads. The result may change only with news. */
  asks(member: Member, tags: Tags): boolean
  /** The cause for which this peer now sets its data aside and joins that leader, if there is one. */
  causeToJoin(leader: LeaderAnswer, now: Instant): RejoinCause | undefined
}

/** Any working cluster is better than data that cannot be read, except one that may yield. */
export function damagedRule(choice: JoinChoice | undefined): RejoinRule {
  return {
    asks: () => true,
    causeToJoin: ({ cluster }) => (choice?.isLasting(cluster) ? 'damaged' : undefined),
  }
}
