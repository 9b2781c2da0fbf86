/** Builds the machines of one peer, and the components that its options need. */
import { assert, type PeerId, type Ports, safetyPeriodOf } from '@quorate/kernel'
import {
  defaultLimits,
  features,
  type GrantLimits,
  type SessionId,
} from '@quorate/replicated-state'
import { BaselineEntry } from './admin/baseline-entry.ts'
import { RemoteRecoveries } from './admin/remote-recoveries.ts'
import { RemoteTransfers } from './admin/remote-transfers.ts'
import { SettingsChanges } from './admin/settings-changes.ts'
import { StateCopies } from './admin/state-copies.ts'
import { AutoMember } from './auto/auto-member.ts'
import { Starter } from './auto/starter.ts'
import { autoWaitReason } from './auto/wait-reason.ts'
import { Autopilot } from './autopilot/autopilot.ts'
import { DeadMajority } from './autopilot/dead-majority.ts'
import { DelistedVoters } from './autopilot/delisted-voters.ts'
import { LateJoiners } from './autopilot/late-joiners.ts'
import { NewcomerStatus } from './autopilot/newcomers.ts'
import type { PeerFacts } from './autopilot/peer-facts.ts'
import { ExpectBootstrap } from './bootstrap/expect-bootstrap.ts'
import { forcedRecovery } from './bootstrap/forced-recovery.ts'
import { lossDetector } from './bootstrap/loss-detector.ts'
import { Census } from './census/census.ts'
import { Polls } from './census/polls.ts'
import type { BootsOptions } from './connections/boots.ts'
import { Connections } from './connections/connections.ts'
import { invitations } from './connections/invitations.ts'
import { keepAliveCarrier } from './connections/keep-alive-carrier.ts'
import { LeaderFirst } from './connections/leader-first.ts'
import { ProbeSavings } from './connections/probe-savings.ts'
import { VoterHints } from './connections/voter-hints.ts'
import type { ClusterOptions } from './contract/cluster.ts'
import { lateVoters } from './health/late-voters.ts'
import { leaderTag } from './health/leader-tag.ts'
import { StallWatch } from './health/stall-watch.ts'
import { divergence, stopForLeader } from './history/divergence.ts'
import { HistoryExchange } from './history/history-exchange.ts'
import { Refusals } from './history/refusals.ts'
import { lanRules, lanTags } from './lan/assemble.ts'
import { lifelineComponents } from './lifelines/components.ts'
import { Load } from './load/load.ts'
import { createMachines } from './machines.ts'
import { featureBits } from './members/feature-support.ts'
import { Messenger } from './messages/messenger.ts'
import { HeardVoters } from './readiness/heard-voters.ts'
import { Readiness } from './readiness/readiness.ts'
import { VoteWait } from './readiness/vote-wait.ts'
import { reportComponents } from './reports/components.ts'
import { release } from './reports/release.ts'
import type { Component } from './routing/component.ts'
import { Inbox } from './routing/inbox.ts'
import type { ClusterParts } from './routing/parts.ts'
import { StepContext } from './routing/step-context.ts'
import { WatchFeed } from './routing/watch-feed.ts'
import { CurrentSettings } from './settings/current-settings.ts'
import { encodeSettings } from './settings/settings.ts'
import { LastFrames } from './shutdown/exit-notices.ts'
import { LeaderWork } from './shutdown/leader-work.ts'
import { ShutdownRunner } from './shutdown/shutdown-runner.ts'
import { strandedWork } from './shutdown/stranded-work.ts'
import { Silence } from './silence/silence.ts'
import { adoptionWarning } from './status/adoption-warning.ts'
import { LocalStatus } from './status/local-status.ts'
import { clusterChooser, statusPublisher } from './status/status-updates.ts'
import { tenureTags } from './status/tenure-tags.ts'
import { digestOfZone } from './wire/tags.ts'

export interface Assembly extends ClusterParts {
  readonly inbox: Inbox
  readonly settings: CurrentSettings
  readonly watchFeed: WatchFeed
  readonly auto: AutoMember
  readonly probeSavings: ProbeSavings
  readonly hints: VoterHints
  readonly leaderWork: LeaderWork
  readonly messenger: Messenger
  /** Only with `bootstrap.expect`. */
  readonly expectBootstrap: ExpectBootstrap | undefined
  /** Why this peer takes no part in a cluster, if a rule explains it. */
  readonly waitReason: () => string | undefined
  readonly lan: ReturnType<typeof lanRules> | undefined
  readonly ready: ReturnType<typeof readinessParts>
  readonly lifelines: ReturnType<typeof lifelineComponents>
  readonly components: readonly Component[]
}

/** `former`: the parts of this process's previous identity, if it has rejoined. */
export function assemble(ports: Ports, options: ClusterOptions, former?: Assembly): Assembly {
  const { id, boot, isOnLan = false } = ports
  const { isDurable } = ports.storage
  const isAuto = options.bootstrap === 'auto'
  const expect = typeof options.bootstrap === 'object' ? options.bootstrap.expect : undefined
  const isObserver = options.voter === false
  checkRole(ports, options)

  const { own, settings } = createSettings(ports, options)
  const { timing } = settings
  const machines = createMachines(ports, { ...options, timing }, own, {
    grantLimits: grantLimitsOf(() => auto),
    mayReplaceSession: (former: SessionId): boolean => lan?.mayReplaceSession(former) ?? true,
    sendsCopies: (to: PeerId): boolean => parts.connections.sendsCopies(to, parts.silence.now),
    mayBootstrap: (): boolean => localStatus.mayBootstrap,
  })
  const { state, bootstrap } = machines
  if (former !== undefined) state.continueFrom(former.state)

  const localStatus = createLocalStatus(ports, options, expect)
  const base = { id, timing, ...machines, localStatus, context: new StepContext() }
  const ends: BootsOptions['newRunEnds'] = (...run) => lan?.newRunEnds(...run) ?? 'everything'
  const { histories, inbox, parts } = createLinks(base, ports, options, ends)
  const hints = new VoterHints(parts, ports.storage.hints?.restored ?? [], isAuto)

  const polls: Polls = new Polls({
    ...parts,
    cluster: options.cluster,
    nonce: boot.nonce,
    describe: (poll) => ({ status: auto.status(), device: lan?.describe?.(poll) }),
  })
  const census = createCensus(parts, polls)
  const auto: AutoMember = new AutoMember(parts, ports, {
    census,
    poll: polls.poll,
    mode: isAuto ? 'auto' : expect === undefined ? 'join' : 'expect',
    ownTimeoutMs: safetyPeriodOf(options.timing),
    maxTimeoutMs: () => settings.maxSafetyPeriodMs,
    isBarredFrom: (cluster) => cluster === lan?.survivor.awaitedRecovery,
  })
  const recoveries = new RemoteRecoveries(parts, boot.nonce)
  const forLan = { ...parts, inbox, hints, polls, recoveries, operatorChoice: auto.meetings.choice }
  const lan = isOnLan ? lanRules(forLan, ports, options) : undefined
  polls.listeners.push(auto)
  const waitReason = () => waitReasonOf(auto, lan, expectBootstrap)
  const refusals = new Refusals(parts, histories)
  const guarded = { ...parts, lanGuards: lan?.guards ?? [] }
  const expectBootstrap: ExpectBootstrap | undefined =
    bootstrap && new ExpectBootstrap(guarded, census, bootstrap, ports, options, own)
  const list = isAuto ? ports.list?.kind : undefined
  const leaderWork = new LeaderWork(parts)
  const delisted = isAuto && !lan ? delistedVoters(parts, hints, ports) : undefined
  const autopilot = isObserver
    ? undefined
    : new Autopilot(parts, list, leaderWork, lan?.fleet ?? delisted)
  const ready = readinessParts({ ...parts, hints }, autopilot?.peers, ports, options, former)
  const messenger = new Messenger(parts, inbox, boot, former?.messenger)
  const lifelines = lifelineComponents(parts, inbox, ports)
  // The order matters: a peer chooses its cluster before it bootstraps, publishes tags or dials.
  // The census follows every rule that names addresses to it.
  const components = [
    parts.load,
    parts.silence,
    clusterChooser(parts, lan?.choice),
    expectBootstrap,
    isAuto ? new Starter(auto, ports, own) : undefined,
    auto,
    polls,
    census,
    forcedRecovery(parts, auto, own, ports.clock, lan?.termEnds),
    ...(lan?.dataComponents ?? []),
    ...(list === 'host' && !isDurable ? [new DeadMajority(parts), new LateJoiners(parts)] : []),
    ...(lan?.voterComponents ?? []),
    delisted,
    autopilot,
    leaderWork,
    isObserver ? undefined : strandedWork(parts),
    options.bootstrap === undefined ? undefined : new NewcomerStatus(parts),
    // An observer is expected to differ.
    isObserver ? undefined : adoptionWarning(parts, own),
    lossDetector(parts),
    new StallWatch(parts),
    histories,
    refusals,
    divergence(parts, isDurable, lan?.diverged.onContradiction ?? stopForLeader(parts)),
    ...beforeDials(parts, lifelines, isDurable || options.bootstrap !== undefined),
    parts.connections,
    keepAliveCarrier(parts),
    // A gateway can close a link while its sender is still running.
    ports.isForwarded ? undefined : new LastFrames(parts, inbox),
    ...lifelines.all,
    lateVoters(parts),
    new BaselineEntry(parts, options),
    new SettingsChanges(parts, hints, options.features),
    recoveries,
    new RemoteTransfers(parts),
    hints,
    lan?.networks,
    ...reportComponents({ ...parts, ports, auto, hints, waitReason, lan, refusals, options }),
    new StateCopies({ ...parts, auto }, boot.nonce),
    messenger,
    new ShutdownRunner(parts, autopilot, messenger),
    ...ready.components,
  ].filter((component) => component !== undefined)
  const named = { inbox, settings, auto, hints, leaderWork, expectBootstrap, lan, messenger }
  const probeSavings = new ProbeSavings(parts)
  const watchFeed = new WatchFeed(state, former?.watchFeed.hub)
  return { ...parts, ...named, probeSavings, watchFeed, waitReason, components, ready, lifelines }
}

function createCensus({ timing, context }: ClusterParts, { poll }: Polls): Census {
  const onWanted = (): void => context.noteNews()
  return new Census({ timing, poll, probe: (effect) => context.push(effect), onWanted })
}

function checkRole({ list }: Ports, { bootstrap, voter }: ClusterOptions): void {
  assert(bootstrap !== 'auto' || list !== undefined, "bootstrap 'auto' needs a list of replicas")
  assert(voter !== false || bootstrap === undefined, 'an observer does not bootstrap')
}

function waitReasonOf(auto: AutoMember, lan: Assembly['lan'], expect?: ExpectBootstrap) {
  if (auto.isServed) return undefined
  return lan?.waitReason() ?? expect?.waitReason ?? autoWaitReason(auto)
}

/** A host lists only the processes that run, so its list lacks every stopped voter. */
function delistedVoters(parts: ClusterParts, hints: VoterHints, { list }: Ports) {
  return list && list.kind !== 'host' ? new DelistedVoters(parts, hints, list) : undefined
}

/** Whether the peer's vote may move early, and it may take another's. */
function movesVotes({ storage, isOnLan }: Ports, { voter }: ClusterOptions): boolean {
  return storage.isDurable && voter !== false && isOnLan !== true
}

function readinessParts(
  parts: ClusterParts & { readonly hints: VoterHints },
  peers: PeerFacts | undefined,
  ports: Ports,
  options: ClusterOptions,
  former: Assembly | undefined,
): { readiness: Readiness; voteWait: VoteWait | undefined; components: (Component | undefined)[] } {
  const hasBootstrap = options.bootstrap !== undefined
  const heard = peers && movesVotes(ports, options) ? new HeardVoters(parts, peers) : undefined
  // A peer without the option may be a script that exits in a moment.
  const voteWait =
    peers && heard && hasBootstrap ? new VoteWait(parts, peers, heard, ports.stored) : undefined
  const readiness = new Readiness(parts, { hasBootstrap, peers, voteWait })
  readiness.isReady = former?.ready.readiness.isReady === true
  const tags = heard && tenureTags(parts, hasBootstrap)
  return { readiness, voteWait, components: [tags, heard, voteWait, readiness] }
}

/** The machines need these limits before `auto` exists. */
function grantLimitsOf(auto: () => AutoMember): GrantLimits {
  return {
    maxGrantMs: (holder) => auto().leadership?.maxGrantMs(holder, auto().now),
    isLimited: () => auto().hasLimitedGrants,
  }
}

/** A replica stays and may get a vote at once, so it postpones no dial. */
function beforeDials(
  parts: ClusterParts,
  { holder }: Assembly['lifelines'],
  isReplica: boolean,
): (Component | undefined)[] {
  return [
    leaderTag(parts),
    statusPublisher(parts),
    isReplica ? undefined : new LeaderFirst(parts, holder),
    invitations(parts),
  ]
}

/** The parts through which every frame passes. */
function createLinks(
  base: Omit<ClusterParts, 'load' | 'silence' | 'connections'>,
  ports: Ports,
  options: ClusterOptions,
  newRunEnds: BootsOptions['newRunEnds'],
): { histories: HistoryExchange; inbox: Inbox; parts: ClusterParts } {
  const load: Load = new Load({ ...base, hasLink: (peer) => connections.isOpen(peer) })
  const parts = { ...base, load, silence: new Silence({ ...base, load }) }
  const histories = new HistoryExchange(base)
  const inbox: Inbox = new Inbox(
    (peer, counter) => connections.runs.admits(peer, counter),
    (peer, history) => histories.compare(peer, history),
  )
  const connections = new Connections({
    ...parts,
    inbox,
    historyFor: (to, now) => histories.summaryFor(to, now),
    bootCounter: ports.boot.counter,
    bootNonce: ports.boot.nonce,
    allowsCopies: options.allow === undefined,
    newRunEnds,
  })
  return { histories, inbox, parts: { ...parts, connections } }
}

/** `own`: the encoded settings of this peer's options. */
function createSettings(
  { id, storage: { isDurable } }: Ports,
  options: ClusterOptions,
): { own: Uint8Array; settings: CurrentSettings } {
  const { timing, algorithm = 'bully', voters = 5, limits = defaultLimits } = options
  const { features: supported = features } = options
  const own = encodeSettings({ timing, limits, algorithm, voters, isDurable })
  const rules = { supported, isObserver: options.voter === false }
  return { own, settings: new CurrentSettings({ id, timing, limits, ...rules }) }
}

function createLocalStatus(
  ports: Ports,
  options: ClusterOptions,
  expect: number | undefined,
): LocalStatus {
  const { id, boot, isForwarded = false } = ports
  const { isDurable } = ports.storage
  const { transport = 'tcp', priority = 0, allow, features: supported = features } = options
  const isAuto = options.bootstrap === 'auto'
  const isObserver = options.voter === false
  const tags = {
    transport,
    isDurable,
    priority,
    isForwarded,
    isObserver,
    isAuto,
    hasPermits: isAuto,
    release,
    readsLastFrames: transport === 'tcp' && !isForwarded,
    reportsHeard: movesVotes(ports, options),
    movesVotes: movesVotes(ports, options),
    // Any other peer may be a script that exits in a moment.
    claimsVote: options.bootstrap !== undefined,
    ...(options.zone && { zone: digestOfZone(options.zone) }),
    ...(ports.isOnLan && lanTags(ports, options)),
  }
  const status = new LocalStatus(
    id,
    expect,
    { ...tags, boot: boot.counter, featureBits: featureBits(supported, supported) },
    (peer: PeerId) => allow === undefined || allow.includes(peer),
  )
  status.mayRejoin = ports.rejoin !== undefined
  status.preferredCluster = ports.rejoined?.joins
  return status
}
