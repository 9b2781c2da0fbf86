/**
 * On a LAN, a device that was flashed, or has set its data aside, returns with a new identity. It is
 * the substitute of a voter if it first joined after that voter had gone, and has its name, its host
 * name or its IP address. That voter is unlikely to come back, so the leader does not wait long for it.
 *
 * Only the new device knows when it first joined, and the leader may change meanwhile. So the device
 * gossips the voters that it has never met. A wrong match costs a change of voters, and never safety.
 */
import { type PeerId, parseAddress, type Stored, type VoterHint } from '@quorate/kernel'
import type { Member } from '@quorate/membership'
import type { StateEffect } from '@quorate/replicated-state'
import type { Component } from '../routing/component.ts'
import type { ClusterParts } from '../routing/parts.ts'
import { StoredUnmetVoters } from '../wire/generated/stored.js'
import { decodeTags, digestOfId } from '../wire/tags.ts'

const valueName = 'unmet-voters'

export function isSubstitute({ name, address, tags }: Member, voter: VoterHint): boolean {
  const { unmetVoters = [], hostDigest } = decodeTags(tags)
  if (!unmetVoters.includes(digestOfId(voter.id))) return false
  // A voter of an earlier release gossips no host name, but its default name has one.
  const voterHost = voter.hostDigest ?? digestOfId(voter.name.replace(/-\w{6}$/, ''))
  const hasAddress = parseAddress(address)?.host === parseAddress(voter.address)?.host
  return name === voter.name || hostDigest === voterHost || hasAddress
}

/** Tracks the voters at this identity's first session to which it has had no link since. */
export class UnmetVoters implements Component {
  readonly #parts: ClusterParts
  /** Whether this peer started without a log, and has had no session yet. */
  #isNew: boolean

  constructor(parts: ClusterParts, stored: Stored | undefined) {
    this.#parts = parts
    this.#isNew = parts.state.configuration === undefined
    const bytes = stored?.values.get(valueName)
    if (bytes !== undefined) parts.localStatus.unmetVoters = StoredUnmetVoters.decode(bytes).voters
  }

  onState(effect: StateEffect): void {
    if (!this.#isNew || effect.type !== 'session' || effect.status !== 'opened') return
    this.#isNew = false
    this.#keepUnmet(this.#parts.state.configuration?.voters ?? [])
  }

  work(): void {
    this.#keepUnmet(this.#parts.localStatus.unmetVoters)
  }

  #keepUnmet(peers: readonly PeerId[]): void {
    const { id, state, connections, localStatus, context } = this.#parts
    const voters = peers.filter(
      (peer) =>
        peer !== id && !connections.isOpen(peer) && state.configuration?.voters.includes(peer),
    )
    if (voters.length === localStatus.unmetVoters.length) return
    localStatus.unmetVoters = voters
    context.store(valueName, StoredUnmetVoters.encode({ voters }))
    context.statusChanged()
  }
}
