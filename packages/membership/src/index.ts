/**
 * Group membership and failure detection: SWIM with Lifeguard, as a pure state machine.
 *
 * It opens no sockets and sets no timers; its host does. It provides no election or agreement, so
 * the views of two peers may differ.
 *
 * ```ts
 * import { lanTiming, seededRandom } from 'quorate/kernel'
 * import { Membership } from 'quorate/membership'
 *
 * const identity = { cluster: 'orders', id: 'a', name: 'orders-a', address: '127.0.0.1:7401' }
 * const a = new Membership({ ...identity, timing: lanTiming, random: seededRandom(1), now: 0 })
 * const effects = a.step({ type: 'discovered', address: '127.0.0.1:7402' }, 5)
 * console.log(effects, a.deadline()) // a join datagram to that address; when to tick
 * ```
 *
 * @packageDocumentation
 */
export {
  maxMetadataBytes,
  maxPacketBytes,
  maxTextBytes,
} from './limits.ts'
export {
  type DropReason,
  Membership,
  type MembershipEffect,
  type MembershipInput,
  type MembershipMark,
} from './membership.ts'
export type { MembershipOptions } from './options.ts'
export type { Member, MemberStatus } from './view/member.ts'
export type { MemberChange } from './view/view.ts'
export { reportedMembers } from './wire/reported-members.ts'
