/** The failures that the documentation shows, and the ways in which Quorate runs for them. */
import type { Fault } from '../systems/system.ts'

/** With crash evidence and the default timing, or without evidence and with that preset. */
export const setups = ['evidence', 'datacenter', 'lan'] as const
export type Setup = (typeof setups)[number]

export interface Failure {
  readonly title: string
  readonly label: string
  readonly fault: Fault
  /** The role of the lock's holder in Quorate. Undefined if the time is that to the next write. */
  readonly holder?: 'follower' | 'leader'
}

export const leaderKilled: Failure = {
  title: 'Leader killed → next write',
  label: 'kill -9 of the leader → next acknowledged write',
  fault: 'SIGKILL',
}

export const holderKilled: Failure = {
  title: 'Lock holder killed → next holder',
  label: 'kill -9 of the holder of a lock → the next one has it',
  fault: 'SIGKILL',
  holder: 'follower',
}

export const leadingHolderKilled: Failure = {
  title: 'Leader with the lock killed → next holder',
  label: 'kill -9 of a holder that leads → the next one has the lock',
  fault: 'SIGKILL',
  holder: 'leader',
}

export const frozenHolders: readonly Failure[] = [
  {
    title: 'Lock holder frozen → next holder',
    label: 'SIGSTOP of the holder of a lock → the next one has it',
    fault: 'SIGSTOP',
    holder: 'follower',
  },
  {
    title: 'Leader with the lock frozen → next holder',
    label: 'SIGSTOP of a holder that leads → the next one has the lock',
    fault: 'SIGSTOP',
    holder: 'leader',
  },
]

export const failures: readonly Failure[] = [
  leaderKilled,
  holderKilled,
  leadingHolderKilled,
  ...frozenHolders,
]

/** Uncaught exceptions. They have a setup of their own: no crash evidence, and `releaseOnExit`. */
export const throwingHolders: readonly Failure[] = [
  {
    title: 'Lock holder throws → next holder',
    label: 'the holder of a lock throws → the next one has it, no evidence',
    fault: 'SIGUSR2',
    holder: 'follower',
  },
  {
    title: 'Leader with the lock throws → next holder',
    label: 'a holder that leads throws → the next one has the lock, no evidence',
    fault: 'SIGUSR2',
    holder: 'leader',
  },
]

/** Each failure in each setup. A frozen process gives no evidence, so `lan` covers that case. */
export const cases = setups.flatMap((setup) =>
  failures
    .filter(({ fault }) => setup !== 'evidence' || fault === 'SIGKILL')
    .map((failure) => ({ failure, setup })),
)

/** The failures that lifelines show. Their peers are in network namespaces, and trust no subnet. */
export const lifelineFailures: readonly Failure[] = [
  leaderKilled,
  holderKilled,
  leadingHolderKilled,
  ...throwingHolders,
]

export function lifelineLabelOf({ label }: Failure): string {
  return `${label.replace(', no evidence', '')}, lifelines`
}

/** Frozen holders whose sessions are as short as etcd's leases. */
export const shortSessions: readonly Failure[] = frozenHolders.map((failure) => ({
  ...failure,
  title: `${failure.title}, session of 2 s`,
  label: `${failure.label}, session of 2 s, no evidence`,
}))

export function labelOf({ label }: Failure, setup: Setup): string {
  return setup === 'evidence' ? `${label}, defaults` : `${label}, ${setup}, no evidence`
}
