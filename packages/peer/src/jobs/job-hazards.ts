/** What recipes and the peer tell each other about crashes and stalls. */
export interface JobHazards {
  /**
   * Says whether the data would survive if a job crashed its process now. `ignoresDisks` asks the same
   * of the quorum.
   */
  readonly crashMargin: (options?: { readonly ignoresDisks: boolean }) => CrashMargin
  /** Starts to watch the calling thread, so that a job can tell its own stall from an outage. */
  readonly watchStalls: () => StallWatch
  /** Notes a job or a worker until the result is called, for the check of SIGTERM. */
  readonly noteJob: () => (() => void) | undefined
  /** Tells the peer to expect stalls for a few seconds, because far more calls wait than it can serve. */
  readonly noteExcessCalls: () => void
}

/**
 * - `safe`: the voters have disks, or a majority would remain after the loss of any one.
 * - `reduced`: that is not so now, but will be once the lost voters are replaced.
 * - `none`: the cluster is in memory and has fewer than three peers that can vote, or wants fewer voters.
 */
export type CrashMargin = 'safe' | 'reduced' | 'none'

export interface StallWatch {
  /**
   * The longest stall of the last session timeout. Undefined if its stalls add up to less than a
   * quarter of that time, which does not end a session.
   */
  readonly recentStallMs: () => number | undefined
  readonly stop: () => void
}
