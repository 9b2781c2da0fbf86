import type { Member } from '@quorate/membership'
import { messageBits } from '../contract/messages.ts'
import { decodeTags } from '../wire/tags.ts'

/** The `messageBits` that a member has published. */
export function bitsOf(member: Member): number {
  return decodeTags(member.tags).messageBits ?? 0
}

/** Whether a member with these bits sends or takes broadcasts. */
export function hasPart(bits: number): boolean {
  return (bits & (messageBits.takesBroadcasts | messageBits.hasBroadcast)) !== 0
}
