/** Runs the checks on one examination, and sums up their findings. */
import { checkClocks } from './checks/clocks.ts'
import { checkDisks, checkRestore, checkStore } from './checks/data.ts'
import { checkStalls, checkSyncs } from './checks/delays.ts'
import { checkClusters, checkList, checkVersions } from './checks/deployment.ts'
import { checkKeys } from './checks/keys.ts'
import { checkLifelines } from './checks/lifelines.ts'
import { checkTcp, checkUdp } from './checks/paths.ts'
import { checkRefusals, without } from './checks/refusals.ts'
import { checkQuorum, checkTolerance, isDown } from './checks/voters.ts'
import type { Examination } from './examination.ts'
import type { Check, Gap, Named, Problem } from './findings.ts'

const checks = {
  quorum: checkQuorum,
  tolerance: checkTolerance,
  clusters: checkClusters,
  disks: checkDisks,
  syncs: checkSyncs,
  stalls: checkStalls,
  clocks: checkClocks,
  udp: checkUdp,
  tcp: checkTcp,
  lifelines: checkLifelines,
  list: checkList,
  versions: checkVersions,
  keys: checkKeys,
  store: checkStore,
  restore: checkRestore,
} as const satisfies Record<string, Check>

export type CheckName = keyof typeof checks
export const checkNames = Object.keys(checks) as CheckName[]

type Status = 'ok' | 'problem' | 'unknown'

/** The command's JSON output. */
export interface Diagnosis {
  readonly status: Status
  readonly checks: Readonly<Record<CheckName, Status | 'skipped'>>
  readonly problems: readonly (Problem & { readonly check: CheckName })[]
  /** One reason may affect several checks. */
  readonly unchecked: readonly (Required<Gap> & {
    readonly checks: readonly CheckName[]
  })[]
}

export function diagnose(examination: Examination, skipped: readonly CheckName[] = []): Diagnosis {
  const refusals = skipped.includes('disks') ? [] : checkRefusals(examination)
  const isRefused = ({ id }: Named) => refusals.some(({ peers }) => peers[0]?.id === id)
  const rest = without(examination, (peer) => isRefused(peer) || isDown(examination, peer))
  const findingsOf = (check: CheckName) =>
    checks[check](check === 'quorum' || check === 'tolerance' ? examination : rest)
  const findings = [
    ...refusals.map((finding) => ({ check: 'disks' as const, ...finding })),
    ...checkNames
      .filter((check) => !skipped.includes(check))
      .flatMap((check) => findingsOf(check).map((finding) => ({ check, ...finding }))),
  ].map((finding) => ({ ...finding, peers: finding.peers.map(named) }))
  // The check still fails for a refused voter, but its remedy, a restart, would not help.
  const isExplained = ({ check, peers }: (typeof findings)[number]) =>
    check === 'tolerance' && peers.length > 0 && peers.every(isRefused)
  const problems = findings.filter((one) => 'problem' in one).filter((one) => !isExplained(one))
  const gaps = findings.filter((finding) => 'reason' in finding)
  const statusOf = (name: CheckName) =>
    skipped.includes(name) ? 'skipped' : worstOf(findings.filter(({ check }) => check === name))
  const statuses = Object.fromEntries(checkNames.map((name) => [name, statusOf(name)]))
  const unchecked = [...Map.groupBy(gaps, ({ reason }) => reason)].map(([reason, same]) => ({
    checks: same.map(({ check }) => check),
    peers: same[0]?.peers ?? [],
    reason,
    isPending: same.some(({ isPending }) => isPending),
  }))
  const status = worstOf([...problems, ...gaps])
  return { status, checks: statuses as Diagnosis['checks'], problems, unchecked }
}

function worstOf(findings: readonly (Problem | Gap)[]): Status {
  if (findings.some((finding) => 'problem' in finding)) return 'problem'
  return findings.length > 0 ? 'unknown' : 'ok'
}

function named({ id, name }: Named): Named {
  return { id, name }
}
