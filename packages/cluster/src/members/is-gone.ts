import type { Member } from '@quorate/membership'

export function isGone(member: Pick<Member, 'status'>): boolean {
  return member.status === 'dead' || member.status === 'left'
}
