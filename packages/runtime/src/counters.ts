/** Counts what the runtime has done and refused since it started, for `inspect()` and metrics. */
const zeros = {
  datagramsIn: 0,
  datagramsOut: 0,
  datagramBytesIn: 0,
  datagramBytesOut: 0,
  /** Too long, or too short to be a message (such as the probes of `verify`). */
  datagramsDropped: 0,
  /** Unencrypted although this peer has a secret, or encrypted although it has none. */
  datagramsMismatched: 0,
  /** Encrypted with another secret, changed in transit, or garbage. */
  datagramsUnopened: 0,
  /** Accepted before, or older than the replay window. */
  datagramsReplayed: 0,
  /** Dropped by the rate limit for new senders and new addresses. */
  datagramsUntried: 0,
  datagramSendErrors: 0, // The system did not send them.
  framesIn: 0,
  framesOut: 0,
  frameBytesIn: 0,
  frameBytesOut: 0,
  /** Sent without an open link. */
  framesDropped: 0,
  /** Published messages that were delivered to this peer. */
  gossipIn: 0,
  gossipOut: 0,
  gossipBytesIn: 0,
  gossipBytesOut: 0,
  /** Not published because the message was too long or the queue was full. */
  gossipDropped: 0,
  /** Received messages that were unreadable, too long, unsigned or wrongly signed. */
  gossipRefused: 0,
  /** Signed, but encrypted with an unknown secret, unencrypted, or replayed. */
  gossipUnopened: 0,
  linksOpened: 0, // Outbound links.
  /** Ended by the other side. */
  linksClosedByRemote: 0,
  linksClosedByLocal: 0, // With QUIC, every close counts here.
  /** Links closed because their write buffer exceeded its limit. */
  linksOverflowed: 0,
  /** Links closed because writes no longer reached the other side. */
  linksSilent: 0,
  dialFailures: 0,
  /** Dials and authentication probes that failed because the secrets differ. */
  admissionsFailed: 0,
  /** Authentication probes sent to silent addresses. */
  knocks: 0,
  inboundStreams: 0, // Inbound links that were accepted.
  /** Inbound streams aborted here: malformed, superseded, too many, or using a removed secret. */
  inboundAborted: 0,
  /** Inbound streams that failed authentication: no secret, or a different one. */
  inboundRefused: 0,
  /** Inbound connections that did not authenticate in time. */
  inboundIdle: 0,
  /** Inbound connections refused by the limits on unauthenticated connections. */
  inboundTurnedAway: 0,
  verifications: 0, // Crash probes.
  refusals: 0, // Crash probes that found the address closed.
  discovered: 0, // Addresses that discovery proposed.
  lanPacketsIn: 0, // Multicast DNS.
  lanPacketsOut: 0,
  /** From another cluster, unreadable, from outside the subnet, or over the rate limit. */
  lanPacketsDropped: 0,
  /** Dropped packets that were unreadable. */
  lanPacketsMalformed: 0,
  /** Dropped packets that belonged to clusters with other names. */
  lanPacketsOtherClusters: 0,
  dnsLookups: 0,
  dnsFailures: 0,
  /** Discovered addresses dropped by the rate limit. */
  discoveredDropped: 0,
  warnings: 0, // Sent to the logger.
}

type Zeros = typeof zeros

/** The runtime's counters by name. */
export interface Counters extends Zeros {}

export function zeroCounters(): Counters {
  return { ...zeros }
}
