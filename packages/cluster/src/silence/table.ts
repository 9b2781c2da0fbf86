/**
 * Says what a silence means, and what to do about it. `Silence` computes the states. A test keeps
 * these rows equal to those in this package's README, which gives the reasons.
 */

/**
 * - `urgent`: dialled at once.
 * - `needed`: a session depends on it. A few are dialled at a time.
 * - `spare`: it prepares for the next leader. One is dialled at a time, after the needed ones.
 */
export type Urgency = 'urgent' | 'needed' | 'spare'

export interface PeerRules {
  /** The links that are dialled now. The others wait. */
  readonly dial: 'all' | 'needed' | 'none'
  /** The dial to a member that has not answered a probe. */
  readonly probe: 'urgent' | 'spare' | 'none'
  /** Whether a link that is no longer wanted is closed. */
  readonly close: boolean
  /** Whether a learner asks the voters for the log. TCP backs off only on a link that has lost a packet. */
  readonly ask: boolean
  /** Whether a missing or silent link gets a relay. */
  readonly relay: boolean
  /** A `patient` test gives a slow link time. A `quick` one does not, because an outage explains the silence. */
  readonly test: 'quick' | 'patient'
}

// biome-ignore format: the columns are aligned
export const peerTable = {
  cutOff:     { dial: 'none',   probe: 'none',   close: false, ask: false, relay: false, test: 'quick' },
  backlogged: { dial: 'needed', probe: 'none',   close: true,  ask: true,  relay: false, test: 'quick' },
  recovering: { dial: 'all',    probe: 'urgent', close: true,  ask: true,  relay: true,  test: 'quick' },
  busy:       { dial: 'needed', probe: 'spare',  close: true,  ask: true,  relay: false, test: 'patient' },
  slow:       { dial: 'all',    probe: 'spare',  close: true,  ask: true,  relay: true,  test: 'patient' },
  healthy:    { dial: 'all',    probe: 'urgent', close: true,  ask: true,  relay: true,  test: 'patient' },
} as const satisfies Record<string, PeerRules>

/** Whether the leader probes a voter at the other end and seeks a relay, and whether the link is tested. */
export type LinkRules = Readonly<Record<'probe' | 'relay' | 'test', boolean>>

// biome-ignore format: the columns are aligned
export const linkTable = {
  answering:  { probe: false, relay: false, test: false },
  late:       { probe: true,  relay: false, test: false },
  overdue:    { probe: true,  relay: true,  test: false },
  bridged:    { probe: false, relay: true,  test: false },
  silent:     { probe: true,  relay: true,  test: true },
  unanswered: { probe: false, relay: false, test: true },
} as const satisfies Record<string, LinkRules>

export type PeerState = keyof typeof peerTable
export type LinkState = keyof typeof linkTable
