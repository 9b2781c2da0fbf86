import type { Member } from '@quorate/membership'

export function isGone(member: Member): boolean {
  return member.status === 'dead' || member.status === 'left'
}
