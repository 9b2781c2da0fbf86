/** The peers' zones, for `status`. */
import { isCommand, ZoneNames } from '@quorate/inspect'
import type { Peer } from '@quorate/peer'
import type { Row } from '../terminal/table.ts'
import { counted } from '../terminal/text.ts'
import { isPresent, type MemberRow } from './roles.ts'

export interface ZonedPeer extends Pick<MemberRow, 'id' | 'name' | 'role'> {
  /** Undefined for a peer without a zone, and null if no peer of its zone has answered. */
  readonly zone: string | null | undefined
}

const timeoutMs = 2_000

/** In a cluster without zones, it sends nothing and the result is empty. */
export async function zonesOf(
  peer: Peer,
  members: readonly MemberRow[],
): Promise<{ zones?: readonly ZonedPeer[] }> {
  const names = new ZoneNames(peer)
  await names.learn(timeoutMs)
  const zones = members
    .filter((one) => isPresent(one) && !isCommand(one))
    .map(({ id, name, role }) => ({ id, name, role, zone: names.of(id) }))
  return zones.some(({ zone }) => zone !== undefined) ? { zones } : {}
}

/** A row for each zone, with its peers and their votes. */
export function zoneRows(peers: readonly ZonedPeer[]): Row[] {
  const label = ({ zone }: ZonedPeer) =>
    zone === undefined ? 'No zone' : `Zone ${zone ?? 'unknown'}`
  return [...Map.groupBy(peers, label)]
    .sort(([a], [b]) => a.localeCompare(b, 'en', { numeric: true }))
    .map(([zone, some]) => {
      const votes = some.filter(({ role }) => role === 'voter' || role === 'leader').length
      return [zone, `${some.map(({ name }) => name).join(', ')} (${counted(votes, 'vote')})`]
    })
}
