/** What a peer on a LAN asks of its ports when its data has become useless. */
export interface RejoinRequest {
  /** Why the data is useless. It begins the warning. */
  readonly reason: string
  /** The id of the cluster that the data belongs to; undefined if it cannot be read. */
  readonly leaves: string | undefined
  /** The id of the cluster that the new identity prefers to all others. */
  readonly joins: string | undefined
}

/** The part of `Ports` with which a peer starts over as a new member. */
export interface RejoinPorts {
  /**
   * Stops delivering inputs, sets all stored data aside together with the identity, and warns. By the
   * time of `done`, the ports are those of a new peer, and have to be opened again. A crash leaves either
   * the old identity with all of its data, or neither. Undefined unless the peer is on a LAN.
   */
  readonly rejoin?: ((request: RejoinRequest, done: (error?: unknown) => void) => void) | undefined
  /** The request to which this identity owes its existence. */
  readonly rejoined?: RejoinRequest | undefined
  /** Why the stored data cannot be used. The ports then have a temporary identity, and no disk. */
  readonly damage?: Damage | undefined
}

interface Damage extends Error {
  /** @internal The message without its advice, which a peer that rejoins follows by itself. */
  readonly finding?: string
}
