/** The members as an operator sees them, and how to name one. */
import { type MemberRole, type Outage, type Roles, roleOf } from '@quorate/inspect'
import type { Member, Peer } from '@quorate/peer'
import { exitCodes, Failure } from '../failure.ts'

const roles: readonly MemberRole[] = ['leader', 'voter', 'learner', 'observer', 'waiting']

export interface MemberRow extends Pick<Member, 'id' | 'name' | 'address' | 'status' | 'metadata'> {
  readonly role: MemberRole
}

/** Lists all members but the command itself, with the leader first. */
export function membersOf(peer: Peer, outage?: Outage, known: Roles = peer): MemberRow[] {
  return peer.members
    .list()
    .filter(({ id }) => id !== peer.id)
    .map((member) => ({ member, rank: roles.indexOf(roleOf(known, member)) }))
    .sort((a, b) => a.rank - b.rank || a.member.name.localeCompare(b.member.name))
    .map(({ member }) => {
      const { id, name, address, status, metadata } = member
      return { id, name, address, status, role: roleOf(known, member, outage), metadata }
    })
}

export function isPresent({ status }: MemberRow): boolean {
  return status === 'alive' || status === 'suspect'
}

/** Finds the one running member with this name, address, id, or end of an id. */
export function findMember(members: readonly MemberRow[], text: string): MemberRow {
  const present = members.filter(isPresent)
  const found = present.filter(
    ({ id, name, address }) =>
      text === name || text === address || (text.length >= 6 && id.endsWith(text)),
  )
  const [first] = found
  if (first === undefined) {
    const names = present.map(({ name }) => name).join(', ')
    throw new Failure(exitCodes.notFound, `no running peer is called ${text}; there are: ${names}`)
  }
  if (found.length === 1) return first
  const ids = found.map(({ id }) => id).join(', ')
  throw new Failure(exitCodes.usage, `several peers are called ${text}; use an id: ${ids}`)
}
