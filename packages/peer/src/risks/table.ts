/**
 * The risks, each with its harm and, after the semicolon, its remedy. The names are public, and
 * each has a row in docs/reference/risks.md.
 */

/** A deploy may pass through these states, so they count only once they have lasted this long. */
export const lastingMs = 120_000
export const lastingRisks = {
  'one-voter':
    'its failure stops the cluster, and a replica outside it would grant the same locks; run three replicas, and give each the list of all',
  'one-machine': 'its failure stops the cluster and can lose data; use three machines',
  'mixed-storage': 'the cluster may not start again, or lose data; set storage on every replica',
  'queue-in-memory': 'a stop of all replicas loses its items; set storage on every replica',
  'unlisted-replica':
    'a second cluster could start beside it; list every running replica, and give a script no bootstrap',
  'clock-offset': "a restarted cluster may give out lower fencing tokens; sync the hosts' clocks",
  'unhandled-sigterm': 'each deploy cuts them off; set stopOnSignal',
}

export const riskTable = {
  'temporary-storage': "this peer's data can be lost; put it on a disk or a persistent volume",
  'network-storage': 'its locks and syncs may not protect the data; put it on a local disk',
  'deleted-storage':
    'this peer cannot vote, and a restart loses its data; run quorate backup, and restart one replica at a time on an empty directory',
  'adopt-left-set': 'a start from an old copy could lose writes; remove adopt or QUORATE_ADOPT',
  'swallowed-sigterm':
    'Node cannot drain after SIGTERM, and each deploy cuts jobs off; start Node directly, or with exec',
  'short-grace-period':
    'jobs may be killed during the drain; raise terminationGracePeriodSeconds, or kill_timeout in pm2',
  'clock-speed':
    'TTLs and rate limits are off, and a clock that is more than 8.3% off can give a lock two holders; check the clock source and time service of both',
  ...lastingRisks,
}

/** What a check has found. */
export interface Finding {
  readonly name: keyof typeof riskTable
  readonly fact: string
  /** What it is about, if that can change. The wait of a lasting risk starts again for each subject. */
  readonly subject?: string
}
