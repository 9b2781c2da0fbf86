/** Size and time limits. They bound what one client, and all clients together, can make a peer hold. */

const mib = 1_024 * 1_024

/** Space in a frame for the longest path and for an ACL, besides a value. */
const frameOverheadBytes = 64 * 1_024
/** With the default `valueBytes`. A longer request closes its connection unanswered, as in ZooKeeper. */
export const maxFrameBytes = mib + frameOverheadBytes

/** A client must be able to write every value that the cluster can hold. */
export function frameLimitOf({ valueBytes }: { readonly valueBytes: number }): number {
  return Math.max(maxFrameBytes, valueBytes + frameOverheadBytes)
}

/** The first frame holds only the handshake. */
export const maxHandshakeBytes = 1_024

export const defaultMaxConnections = 1_000
export const defaultMinSessionTimeoutMs = 4_000
export const defaultMaxSessionTimeoutMs = 40_000

/** The time to send the handshake, and then to send a required credential. */
export const handshakeTimeoutMs = 10_000
/** The longest frame of a client that still owes a credential. */
export const maxUnauthenticatedFrameBytes = 8_192
/** An address may open this many sessions that do not authenticate, and then one in each interval. */
export const maxAttempts = 32
export const attemptEveryMs = 1_000
export const maxAttemptingAddresses = 10_000
export const maxIdentities = 16
export const maxCredentialBytes = 1_024
/** Every copy walks through a node's list for each step of a multi, without a pause. */
export const maxAclEntries = 64

/** With this many unanswered requests, or bytes of them, the gateway stops reading the socket. */
export const maxQueuedRequests = 1_024
export const maxQueuedBytes = mib
/** With this many reply bytes that the client has not taken, its further requests wait. */
export const maxUnsentReplyBytes = mib
/** Events cannot wait. A client that falls this far behind is closed, and resumes with setWatches. */
export const maxUnsentBytes = 8 * mib

/** The writes of all connections that wait for the log. More wait in their connections. */
export const maxWritesInFlight = 4_096
export const maxWriteBytesInFlight = 16 * mib

/**
 * The work of one event-loop iteration, in units of about a microsecond. Events, connections that
 * asked for little, busy connections and the watches of closed connections each get this much.
 */
export const defaultWorkPerTurn = 8_192
/** At most this many connections share one iteration's work. The others go first in the next. */
export const maxSharesPerTurn = 64
/** Replies with more items are built one at a time, so that few are in memory and each ends soon. */
export const maxShortReplyItems = 4_096
/** With more events than this behind those being sent, all clients with watches are closed. */
export const maxWaitingEvents = 1_000_000

/** Watched paths. A request for one more closes its connection. */
export const maxWatchesPerConnection = 100_000
export const maxWatches = 500_000
/** Towards `maxWatches`, a longer path counts as several. */
export const charactersPerWatch = 2_048

/** With a much higher `timing.driftBound`, a renewal leaves no time in which a reply is safe. */
export const maxDriftBound = 0.1

/** How often renewals are sent or repeated, and deadlines are checked. */
export const sweepEveryMs = 50
/** An imported container goes when two scans in a row find it used, empty and unchanged. */
export const containerScanEveryMs = 30_000
export const recordsPerScanStep = 16_384
/** Unanswered renewals that are remembered. */
export const maxRenewalsInFlight = 256
