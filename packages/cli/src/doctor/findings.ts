/** What a check returns. A check that returns nothing has looked at everything and found it fine. */
import type { PeerId } from '@quorate/kernel'
import type { Examination, Examined } from './examination.ts'

export interface Named {
  readonly id: PeerId
  readonly name: string
}

export interface Problem {
  readonly peers: readonly Named[]
  readonly problem: string
  readonly remedy: string
}

/** Something that could not be checked. */
export interface Gap {
  readonly peers: readonly Named[]
  readonly reason: string
  /** Whether a few more seconds may settle it. */
  readonly isPending?: boolean
}

export type Finding = Problem | Gap
export type Check = (examination: Examination) => readonly Finding[]

const maxNamed = 8

export function namesOf(peers: readonly Pick<Named, 'name'>[]): string {
  const names = peers.slice(0, maxNamed).map(({ name }) => name)
  const more = peers.length - names.length
  return more > 0 ? `${names.join(', ')} and ${more} more` : names.join(', ')
}

const reasons = {
  'no-answer':
    'no answer; the process is stalled, or TCP is blocked between it and this command in either direction, as by NAT or a firewall',
  unreadable:
    'the answer was not a report that this command can read; use a later release of the command',
} as const

/** The gaps that a check has because some of these peers sent no report. */
export function unreported(peers: readonly Examined[]): Gap[] {
  return Object.entries(reasons).flatMap(([reason, text]) => {
    const silent = peers.filter((one) => one.report === undefined && one.reason === reason)
    const named = silent.map(({ peer }) => peer)
    return named.length === 0 ? [] : [{ peers: named, reason: `${namesOf(named)}: ${text}` }]
  })
}
