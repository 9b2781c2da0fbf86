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

type Device = Pick<VoterHint, 'id' | 'name' | 'hostDigest'>

/** A name or host name that another voter has proves nothing: all new Raspberry Pis have the same. */
export function isSubstitute(
  learner: Member,
  voter: VoterHint,
  voters: readonly Device[],
): boolean {
  if (!decodeTags(learner.tags).unmetVoters?.includes(digestOfId(voter.id))) return false
  const identifies = (labelOf: (device: Device) => string | number) =>
    labelOf(deviceOf(learner)) === labelOf(voter) &&
    voters.every((other) => other.id === voter.id || labelOf(other) !== labelOf(voter))
  const hasAddress = parseAddress(learner.address)?.host === parseAddress(voter.address)?.host
  return hasAddress || identifies(({ name }) => name) || identifies(hostOf)
}

export function deviceOf({ id, name, tags }: Member): Device {
  const { hostDigest } = decodeTags(tags)
  return { id, name, ...(hostDigest && { hostDigest }) }
}

/** A stored hint may have no host name, but a default name has one. */
function hostOf({ name, hostDigest }: Device): number {
  return hostDigest ?? digestOfId(name.replace(/-\w{6}$/, ''))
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
