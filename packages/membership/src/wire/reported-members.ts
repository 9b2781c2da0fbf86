/** Reads the member records in a membership message without changing any member list. */
import type { Member } from '../view/member.ts'
import { decode, decodeFromStream } from './wire.ts'

/**
 * Returns every member that a message of this cluster reports. That includes members that never
 * enter the receiver's list: those reported dead, and those that do not answer its first probe.
 */
export function reportedMembers(
  cluster: string,
  { type, bytes }: { readonly type: 'datagram' | 'stream'; readonly bytes: Uint8Array },
): Member[] {
  const packet = type === 'datagram' ? decode(bytes) : decodeFromStream(bytes)
  return packet?.cluster === cluster ? packet.updates.map(({ member }) => member) : []
}
