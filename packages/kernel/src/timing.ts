/**
 * Timing belongs to the cluster, not to a peer. It is stored in the log, and a joining peer with
 * different options adopts it. Durations are milliseconds of monotonic time.
 */
export interface Timing {
  /** The leader's heartbeat interval. A lower value detects a hang sooner but adds idle traffic. */
  readonly heartbeatMs: number
  /**
   * The minimum election timeout: a voter that heard from its leader within this time refuses to
   * elect another.
   */
  readonly electionTimeoutMs: number
  /**
   * The limit of the leader's lease, from sending a heartbeat that a majority acknowledged. At most
   * electionTimeoutMs · (1 − driftBound)² / (1 + driftBound). The leader also ends its lease after
   * `safeShareMs(electionTimeoutMs, driftBound)`, or two peers might lead at once.
   */
  readonly leaseMs: number
  /**
   * Clocks advance at rates between 1 − driftBound and 1 + driftBound of true time, unless a time
   * service corrects them. Leases and sessions allow 1/12 for that.
   */
  readonly driftBound: number
  /** The election step timeout: how long a candidate waits for one answer (bully) or one ballot. */
  readonly roundMs: number
  /** A session whose owner is silent for this long is expired by the leader. */
  readonly sessionTimeoutMs: number
  /**
   * The unit of the waits that must not shrink with the session timeout: for an earlier cluster's
   * locks, for the list of replicas, and for a missing voter. If the session timeout is longer, that
   * counts. @default the session timeout
   */
  readonly safetyPeriodMs?: number | undefined
  /** How often a member probes another one. */
  readonly probeIntervalMs: number
  /** How long a member waits for a probe's answer before it asks others to probe too. */
  readonly probeTimeoutMs: number
}

/** For peers on one LAN or machine: round trips below 10 ms, and the pauses of a busy process. */
export const lanTiming: Timing = {
  // Eight heartbeats per election timeout: seven may be lost or late before a voter campaigns.
  heartbeatMs: 50,
  // Longer than a garbage collection pause. A leader that hangs for longer is replaced.
  electionTimeoutMs: 400,
  // A leader uses 331 ms of it.
  leaseMs: 350,
  // A hundred times the drift of hardware clocks, because virtual machine clocks are worse.
  driftBound: 0.02,
  // Three round trips, or one round trip and a short pause on the other side.
  roundMs: 30,
  // An owner should keep its keys through a switch restart or a long pause.
  sessionTimeoutMs: 5_000,
  // A silent host is declared dead 2 to 4 s after detection, and within 3 s of failing if others
  // confirm.
  probeIntervalMs: 200,
  // Ten round trips. The rest of the interval is left for indirect probes.
  probeTimeoutMs: 100,
}

/**
 * For peers in one data centre: round trips below 2 ms, and an event loop that never stalls for
 * long. It replaces a leader or a lock's holder quickly, without crash evidence.
 */
export const datacenterTiming: Timing = {
  // Eight heartbeats per election timeout, as on a LAN.
  heartbeatMs: 30,
  // Longer than TCP's first retransmission timeout (200 ms).
  electionTimeoutMs: 250,
  // A leader uses 207 ms of it.
  leaseMs: 230,
  driftBound: 0.02,
  roundMs: 20,
  // Long enough for an election with slow disks, so that a change of leader ends no session.
  sessionTimeoutMs: 1_000,
  // The session timeout of a LAN, so that a cluster with either preset can replace the other.
  safetyPeriodMs: 5_000,
  // Same as on a LAN: a failover does not wait for the membership protocol.
  probeIntervalMs: 200,
  probeTimeoutMs: 100,
}

/**
 * For small devices and crowded machines on one LAN. An idle peer wakes less often, and a silent
 * leader is replaced later.
 */
export const economyTiming: Timing = {
  ...lanTiming,
  heartbeatMs: 250,
  // A session outlasts three of these.
  electionTimeoutMs: 1_600,
  // A leader uses 1,326 ms of it.
  leaseMs: 1_400,
  // Heartbeats replace most probes, so fewer heartbeats alone would cause more datagrams.
  probeIntervalMs: 1_000,
}

/** For peers on one machine: round trips below 1 ms, and immediate evidence of a crash. */
export const localTiming: Timing = {
  heartbeatMs: 15,
  // A hung leader is replaced in a tenth of a second, yet garbage collection pauses still fit.
  electionTimeoutMs: 120,
  // A leader uses 99 ms of it.
  leaseMs: 100,
  // One machine has one clock; its peers differ only by when they read it. Kept for safety.
  driftBound: 0.02,
  roundMs: 10,
  // There is no network here, so only a paused or busy owner is silent.
  sessionTimeoutMs: 3_000,
  // Same as on a LAN, because it depends on how long a process may stall.
  probeIntervalMs: 200,
  probeTimeoutMs: 50,
}

/** For peers at several sites: round trips up to 300 ms, and bursts of packet loss. */
export const wanTiming: Timing = {
  // A heartbeat takes a round trip to acknowledge, so several are in flight at once.
  heartbeatMs: 250,
  // Eight round trips, so that a burst of loss and its retransmission cause no election.
  electionTimeoutMs: 2_500,
  // A leader uses 2,073 ms of it.
  leaseMs: 2_200,
  driftBound: 0.02,
  // Two round trips.
  roundMs: 600,
  // A route change takes seconds.
  sessionTimeoutMs: 20_000,
  // A silent site of ten peers is declared dead 9 to 18 s after detection; routes recover sooner.
  probeIntervalMs: 2_500,
  // Three round trips.
  probeTimeoutMs: 1_000,
}

/** The part of a timing that decides its safety period. */
export type PeriodTiming = Pick<Timing, 'sessionTimeoutMs' | 'safetyPeriodMs'>

/** The safety period in milliseconds. No session lasts longer without a renewal. */
export function safetyPeriodOf({ sessionTimeoutMs, safetyPeriodMs = 0 }: PeriodTiming): number {
  return Math.max(sessionTimeoutMs, safetyPeriodMs)
}

/** The highest `leaseMs` that a timing may have. */
export function longestLeaseMs(electionTimeoutMs: number, driftBound: number): number {
  return (electionTimeoutMs * (1 - driftBound) ** 2) / (1 + driftBound)
}

/**
 * How long a leader relies on a heartbeat that asks the voters for this election timeout. It can be
 * less than `leaseMs`, which allows only for drift.
 */
export function leaseMsAt(
  timing: Pick<Timing, 'leaseMs' | 'electionTimeoutMs' | 'driftBound'>,
  electionTimeoutMs = timing.electionTimeoutMs,
): number {
  const safeMs = (ms: number) => Math.floor(safeShareMs(ms, timing.driftBound))
  if (electionTimeoutMs > timing.electionTimeoutMs) return safeMs(electionTimeoutMs)
  return Math.min(timing.leaseMs, safeMs(timing.electionTimeoutMs))
}

/**
 * How much faster or slower than true time a clock may run. By default, chrony corrects an offset at
 * up to 1/12 (`maxslewrate`). No measurement can replace this bound, because a correction may begin
 * after a holder is cut off.
 */
export function slewBoundOf(driftBound: number): number {
  return Math.max(driftBound, 1 / 12)
}

/**
 * How much of `durationMs`, granted by another peer's clock, is certainly valid by the local clock.
 * The other clock may be fast and the local one slow, each by a slew. The last factor covers a
 * suspension that drift hides (see `Suspension`). A slew hides none, because it moves both of a
 * machine's clocks alike.
 */
export function safeShareMs(durationMs: number, driftBound: number): number {
  const slew = slewBoundOf(driftBound)
  return ((durationMs * (1 - slew)) / (1 + slew)) * (1 - driftBound)
}
