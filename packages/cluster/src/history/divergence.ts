/** Reports a peer whose history contradicts this one's, and decides which of the two has to stop. */
import { forgetOldest, type Instant, type PeerId, QuorateError } from '@quorate/kernel'
import type { Component } from '../routing/component.ts'
import type { Inbound } from '../routing/inbox.ts'
import type { ClusterParts } from '../routing/parts.ts'
import type { History } from '../wire/generated/frame.js'
import { isContainedIn } from './comparison.ts'
import { positionsText } from './positions.ts'

const maxWarned = 1_024

export interface Contradiction {
  readonly peer: PeerId
  readonly name: string
  /** Says what was found, and its likely cause. */
  readonly text: string
  /** Where the logs part, and how to keep either side, if that peer leads. */
  readonly advice: string
  /** Whether that peer is a working leader, for which this one has to stop. */
  readonly prevails: boolean
  /** Whether this peer is a sole voter whose log only lacks entries of that peer's. */
  readonly isOnlyShorter: boolean
  /** The voters that follow that leader, including itself. */
  readonly followers: readonly PeerId[]
}

export type OnContradiction = (contradiction: Contradiction, now: Instant) => void

/** Warns once of each such peer, and passes every finding to `react`. */
export function divergence(
  parts: ClusterParts,
  isDurable: boolean,
  react: OnContradiction,
): Component {
  const { context, membership, state } = parts
  const warned = new Set<PeerId>()
  return {
    onMessage(peer: PeerId, inbound: Inbound, now: Instant): void {
      if (inbound.type !== 'history' || inbound.result !== 'contradicts') return
      const name = membership.get(peer)?.name ?? peer
      const text = `the log of ${name} contradicts this peer's, probably because a disk was restored from a snapshot or an old image, or was cloned`
      if (!warned.has(peer)) {
        warned.add(peer)
        forgetOldest(warned, maxWarned)
        context.mark('history-contradicted') // Met a peer whose log has another history.
        context.push({
          type: 'replication-warning',
          text: `${text}; acknowledged writes may be lost, and fencing tokens may have repeated; keep both storage directories until you have chosen the data to keep (see "A disk went back in time" in the recovery guide)`,
        })
      }
      const { followers } = inbound.history
      const isOnlyShorter = isContainedIn(state.history, inbound.history)
      const advice = `${positionsText(state, name, inbound.history)}; ${adviceFor(name, isDurable)}`
      react(
        {
          peer,
          name,
          text,
          advice,
          followers,
          isOnlyShorter,
          prevails: prevails(parts, peer, inbound.history),
        },
        now,
      )
    },
  }
}

/** Ends this peer, with its data unchanged. */
export function stopForLeader(parts: ClusterParts): OnContradiction {
  let hasStopped = false
  return ({ peer, name, text, advice, prevails }) => {
    if (!prevails || hasStopped) return
    hasStopped = true
    const message = `${text}; ${name} leads, so this peer has stopped; ${advice}`
    const error = new QuorateError('ERR_QUORATE_DIVERGED', message, { leader: peer })
    parts.context.push({ type: 'fatal', error })
  }
}

/**
 * Both histories can have a leader, for example after an image from when there was one voter. Exactly
 * one side must stop then: the one with fewer voters, or else with the lower term or leader's id.
 */
function prevails({ election, state }: ClusterParts, peer: PeerId, other: History): boolean {
  if (other.voters === 0) return false
  const { leader, term } = election
  if (leader === undefined || leader === peer) return true
  const voters = state.configuration?.voters.length ?? 0
  const lead = other.voters - voters || (other.terms.at(-1)?.term ?? 0) - term
  return lead > 0 || (lead === 0 && peer > leader)
}

function adviceFor(leader: string, isDurable: boolean): string {
  const joining = 'without `bootstrap: { expect: 1 }`'
  if (!isDurable)
    return `this peer has no storage, so restart it to get the data of ${leader}, ${joining}`
  return (
    `to keep the data of ${leader}, rename this peer's storage directory and start it again, ${joining}; to keep ` +
    `this peer's data, stop ${leader} and its followers, rename their storage directories, start all ` +
    'peers that stopped with this error, run `quorate recover` for this one if no leader is elected, ' +
    `and only then start the others, on empty directories and ${joining}; the discarded side may have given out ` +
    'higher fencing tokens (see "A disk went back in time" in the recovery guide)'
  )
}
