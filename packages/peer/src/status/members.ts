/** The member list from gossip. It is available in any partition, and never decides a vote. */
import type { PeerId } from '@quorate/kernel'
import type { Member as MemberRecord, Membership } from '@quorate/membership'
import { copyOfMember, type Member } from '../model/copies.ts'
import {
  decodeMetadata,
  encodeMetadata,
  type GivenMetadata,
  type Json,
  type Metadata,
} from '../model/metadata.ts'

export class Members {
  readonly #membership: Pick<Membership, 'members' | 'get' | 'roundTripMs'>
  readonly #self: () => PeerId
  readonly #report: (metadata: Uint8Array) => Promise<void> | undefined
  /** This peer's latest metadata, until the membership reflects it. */
  #own: Uint8Array | undefined
  /** The fields that `setMetadata` preserves. */
  #fields: Metadata = {}

  /**
   * `report` passes this peer's metadata to gossip, and resolves when the membership reflects it. It
   * throws if the peer has stopped.
   */
  constructor(
    membership: Pick<Membership, 'members' | 'get' | 'roundTripMs'>,
    self: PeerId | (() => PeerId),
    report: (metadata: Uint8Array) => Promise<void> | undefined,
  ) {
    this.#membership = membership
    this.#self = typeof self === 'string' ? () => self : self
    this.#report = report
  }

  /** Lists all known members, including this peer and those that recently died or left. */
  list(): readonly Member[] {
    return this.#membership.members().map((member) => this.#shown(member))
  }

  get(id: PeerId): Member | undefined {
    const member = this.#membership.get(id)
    return member === undefined ? undefined : this.#shown(member)
  }

  /**
   * Returns the datagram round-trip time to a member in milliseconds, smoothed over recent probes.
   * Undefined for this peer, an unknown member, or one that has not answered a probe yet. In a
   * large cluster each member is probed rarely, so the value takes minutes to follow a change. Use
   * it only as a hint for choosing a nearby member.
   */
  roundTripMs(id: PeerId): number | undefined {
    return this.#membership.roundTripMs(id)
  }

  /**
   * Replaces this peer's metadata, except for fields set with `setMetadataField`. Gossip spreads it
   * to all members, in any partition. Resolves once it is passed to gossip; the latest call wins.
   * This peer's `get` and `list` show it immediately, so a synchronous read-modify-write loses no
   * update.
   *
   * @throws QuorateError ERR_QUORATE_OPTION (not a plain JSON object, or more than 512 bytes
   * including the preserved fields; nothing has changed), ERR_QUORATE_STOPPED.
   */
  async setMetadata(metadata: GivenMetadata): Promise<void> {
    await this.#publish(metadata, this.#fields)
  }

  /**
   * Sets one field of this peer's metadata, which later `setMetadata` calls preserve. It is meant
   * for libraries that publish metadata alongside the application. Pass undefined to remove the
   * field.
   *
   * @throws QuorateError as `setMetadata`
   */
  async setMetadataField(field: string, value: Json | GivenMetadata | undefined): Promise<void> {
    const { [field]: _, ...fields } = this.#fields
    const { [field]: __, ...others } = this.get(this.#self())?.metadata ?? {}
    await this.#publish(others, value === undefined ? fields : { ...fields, [field]: value })
  }

  async #publish(metadata: Metadata, fields: Metadata): Promise<void> {
    const bytes = encodeMetadata(metadata, fields)
    const reported = this.#report(bytes)
    // Keep the decoded copy, because the application may still modify the original objects.
    const said = Object.entries(decodeMetadata(bytes))
    this.#fields = Object.fromEntries(said.filter(([field]) => Object.hasOwn(fields, field)))
    // A synchronous update is already visible, and any update still in flight is older.
    this.#own = reported === undefined ? undefined : bytes
    await reported
    if (this.#own === bytes) this.#own = undefined
  }

  #shown(member: MemberRecord): Member {
    const isOwn = this.#own !== undefined && member.id === this.#self()
    return copyOfMember(isOwn ? { ...member, metadata: this.#own as Uint8Array } : member)
  }
}

/**
 * Whether this peer has found others. Dead members do not count, because this peer may be cut off
 * from them. Members that left do count: they were found, and left on purpose.
 */
export function hasOtherMembers(
  members: readonly Pick<Member, 'id' | 'status'>[],
  self: PeerId,
): boolean {
  return members.some(({ id, status }) => id !== self && status !== 'dead')
}
