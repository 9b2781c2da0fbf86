/** Builds the rules that apply only with `host: 'lan'`; see docs/reference/lan.md. */
import type { PeerId, Ports } from '@quorate/kernel'
import type { SessionId } from '@quorate/replicated-state'
import type { RemoteRecoveries } from '../admin/remote-recoveries.ts'
import type { OperatorChoice } from '../auto/meetings/operator-choice.ts'
import type { Guard } from '../bootstrap/guard.ts'
import type { Polls } from '../census/polls.ts'
import type { VoterHints } from '../connections/voter-hints.ts'
import type { ClusterOptions } from '../contract/cluster.ts'
import type { Inbox } from '../routing/inbox.ts'
import type { ClusterParts } from '../routing/parts.ts'
import type { CensusMessage } from '../wire/census.ts'
import type { Device } from '../wire/generated/frame.js'
import { digestOfId, type Tags } from '../wire/tags.ts'
import { Diverged } from './diverged.ts'
import { FirstDevice } from './first-device.ts'
import { fleetRules } from './fleet.ts'
import { JoinChoice } from './join-choice.ts'
import { LanSearch } from './lan-search.ts'
import { MistakenFirst } from './mistaken-first.ts'
import { NetworkChoice } from './network-choice.ts'
import { OldImage } from './old-image.ts'
import { isOvertaken } from './overtaken-runs.ts'
import { Rejoin } from './rejoin.ts'
import { damagedRule } from './rejoin-rule.ts'
import { RunningTime } from './running-time.ts'
import { UnmetVoters } from './substitutes.ts'
import { SurvivorRule, termEndsOf } from './survivor.ts'

export interface LanParts extends ClusterParts {
  readonly inbox: Inbox
  readonly hints: VoterHints
  readonly polls: Polls
  readonly operatorChoice: OperatorChoice
  readonly recoveries: RemoteRecoveries
}

export function lanRules(parts: LanParts, ports: Ports, options: ClusterOptions) {
  const { id, state, timing, hints, connections } = parts
  const { bootstrap, voter = true } = options
  const expect = typeof bootstrap === 'object' ? bootstrap.expect : 0
  const runningTime = voter ? new RunningTime(parts, hints, ports.stored) : undefined
  const devices = bootstrap === 'auto' ? undefined : deviceRules(parts, ports, expect, runningTime)
  const { choice, oldImage, first, mistaken } = devices ?? {}
  const networks = ports.lan && new NetworkChoice(parts, ports, options, hints, mistaken)
  const diverged = new Diverged(parts, parts.inbox)
  const restoredIndex = state.log.last.index
  const isIdleImage = () =>
    !!oldImage?.waitReason && !diverged.mayHaveOwnWrites && state.log.last.index === restoredIndex
  const survivor = new SurvivorRule(parts, parts.operatorChoice, parts.recoveries, isIdleImage)
  // The first rule that names a cause wins.
  const rules = ports.damage
    ? [damagedRule(choice)]
    : [oldImage ?? [], mistaken ?? [], survivor, diverged].flat()
  const rejoin = new Rejoin(parts, ports, ports.rejoin ? rules : [], first)
  const guards: Guard[] = [
    new LanSearch(id, timing, expect > 1, ports.address),
    { choose: (waiting) => (networks?.isUndecided ? [] : waiting) },
  ]
  return {
    ...devices,
    networks,
    survivor,
    guards,
    dataComponents: [choice, oldImage, first, mistaken, diverged, rejoin],
    voterComponents: runningTime ? [runningTime, new UnmetVoters(parts, ports.stored)] : [],
    fleet: runningTime && fleetRules(parts, runningTime, hints),
    waitReason: () =>
      oldImage?.waitReason ?? diverged.waitReason ?? mistaken?.waitReason ?? choice?.waitReason,
    isHeldBack: () => (oldImage?.waitReason ?? diverged.waitReason) !== undefined,
    diverged,
    termEnds: () => termEndsOf(state),
    // A run at another address may be a clone, whose original is only cut off. A report of a crash would
    // cover all earlier runs, at any address, so `mayReplaceSession` decides about the session.
    newRunEnds: (peer: PeerId, former: number): 'lease' | 'nothing' =>
      connections.runs.isReplaced(peer, former) ? 'lease' : 'nothing',
    // The next run may be a clone. A sole voter need not wait: its clone is a second cluster.
    mayReplaceSession: ({ peer, boot }: SessionId): boolean =>
      connections.runs.isReplaced(peer, boot.counter) ||
      (peer === id && state.configuration?.voters.length === 1),
  }
}

/** The rules that keep a device to one cluster. An automatic cluster has its own. */
function deviceRules(parts: LanParts, ports: Ports, expect: number, runningTime?: RunningTime) {
  const { state, inbox, polls } = parts
  const boot = ports.boot.counter
  const choice = new JoinChoice(parts, polls.poll, (ports.damage ?? ports.rejoined) !== undefined)
  const oldImage = new OldImage(parts, { inbox, poll: polls.poll, bootCounter: boot })
  const first = runningTime && new FirstDevice(parts, runningTime, ports, expect)
  const mistaken = first && new MistakenFirst(parts, first, parts.operatorChoice, ports)
  // The image may be from before the second device came.
  const onAnswer = () => oldImage.waitReason !== undefined && first?.onSeveral()
  polls.listeners.push(choice, oldImage, { onAnswer })
  const describe = (poll?: CensusMessage): Device => ({
    boot,
    configurationIndex: state.log.configurationIndex,
    isOvertaken: poll !== undefined && isOvertaken(state, poll),
    mayYield: mistaken?.mayYield ?? false,
  })
  return { choice, oldImage, first, mistaken, describe }
}

/** The tags in which a device differs from other peers. */
export function lanTags({ storage }: Ports, options: ClusterOptions): Partial<Tags> {
  return {
    // A process on a LAN outlives its address. Crash evidence from the old address would end the
    // session or the lease that it has gained at the new one.
    isForwarded: true,
    hostDigest: digestOfId(options.hostName ?? options.name),
    ...(storage.isDurable && options.voter !== false && { claimsVote: true }),
  }
}
