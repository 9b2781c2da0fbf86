/** The members' zones. Gossip has only a digest of each, and a member's report has the name. */
import { decodeTags, digestOfZone } from '@quorate/cluster'
import { majority } from '@quorate/kernel'
import type { Member, Peer } from '@quorate/peer'
import { internalsOf, type ObserverAccess } from '@quorate/peer/internal'

/**
 * Returns the digests of the zones whose loss would end the quorum. `available` has the zone of each
 * voter that takes part now, and `voters` also counts the others. Empty if the quorum has ended already.
 */
export function criticalZones(
  available: readonly (number | undefined)[],
  voters: number,
): number[] {
  const spare = available.length - majority(voters)
  if (spare < 0) return []
  const zones = Map.groupBy(available, (zone) => zone)
  return [...zones].flatMap(([zone, { length }]) =>
    zone !== undefined && length > spare ? [zone] : [],
  )
}

/** Whether the loss of one zone would end the quorum, as far as this peer knows. */
export function dependsOnZone({ quorum: { voters, missing }, members }: Peer): boolean {
  const available = voters.filter(({ id }) => !missing.some((one) => one.id === id))
  const zones = available.map(({ id }) => digestOf(members.get(id)))
  return criticalZones(zones, voters.length).length > 0
}

function digestOf(member: Member | undefined): number | undefined {
  return member && decodeTags(member.tags).zone
}

/** Several members of a zone are asked, so that a frozen one delays nothing. */
const maxAskedMembers = 3
const maxAskedZones = 64
const askAgainMs = 10_000

export class ZoneNames {
  readonly #peer: Peer
  readonly #reportOf: ObserverAccess['reportOf'] | undefined
  /** By digest. It has only the zones of current members. */
  readonly #zones = new Map<number, { askedAt: number; asking: Promise<void>; name?: string }>()

  constructor(peer: Peer, reportOf = internalsOf(peer)?.observer.reportOf) {
    this.#peer = peer
    this.#reportOf = reportOf
  }

  /** Undefined if the member has no zone, and null if no member of its zone has answered. */
  of(id: string): string | null | undefined {
    const digest = digestOf(this.#peer.members.get(id))
    return digest === undefined ? undefined : (this.#zones.get(digest)?.name ?? null)
  }

  /** Asks for the names that are not known yet. Never rejects. */
  async learn(timeoutMs: number): Promise<void> {
    const now = performance.now()
    const zones = Map.groupBy(this.#peer.members.list(), digestOf)
    for (const digest of this.#zones.keys()) if (!zones.has(digest)) this.#zones.delete(digest)
    let asked = 0
    for (const [digest, members] of zones) {
      if (digest === undefined) continue
      const { name, askedAt = Number.NEGATIVE_INFINITY } = this.#zones.get(digest) ?? {}
      const alive = members.filter(({ status }) => status === 'alive')
      if (name !== undefined || now < askedAt + askAgainMs || alive.length === 0) continue
      if (++asked > maxAskedZones) break
      this.#zones.set(digest, { askedAt: now, asking: this.#ask(digest, alive, timeoutMs) })
    }
    await Promise.all([...this.#zones.values()].map(({ asking }) => asking))
  }

  /** Voters come first, because every peer has links to them. */
  async #ask(digest: number, members: readonly Member[], timeoutMs: number): Promise<void> {
    const votes = ({ tags }: Member) => Number(decodeTags(tags).isVoter)
    const some = members.toSorted((a, b) => votes(b) - votes(a)).slice(0, maxAskedMembers)
    const nameFrom = async ({ id }: Member) => {
      const zone = (await this.#reportOf?.(id, timeoutMs))?.report?.zone
      if (zone !== undefined && digestOfZone(zone) === digest) return zone
      throw new Error('the member has not named this zone')
    }
    const name = await Promise.any(some.map(nameFrom)).catch(() => undefined)
    const entry = this.#zones.get(digest)
    if (entry !== undefined && name !== undefined) entry.name = name
  }
}
