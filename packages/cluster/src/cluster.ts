/**
 * Composes the state machines: "member dead" is an input to election, "leader changed" is an input
 * to replicated state, and "last log position" is an input to election. The machines do not know
 * each other. Inputs from one machine to another wait in a single queue, so that each step
 * completes before the next one starts, in the same machine or another.
 *
 * Every message that carries a term first passes the election's term check. It reaches its machine
 * only if its term is the current one.
 */
import type { Election, ElectionEffect, Founding, FoundingEffect } from '@quorate/election'
import {
  type Address,
  assert,
  earliest,
  type Instant,
  isDue,
  type Machine,
  type PeerId,
  type Ports,
  type Timing,
  unreachable,
} from '@quorate/kernel'
import type { Member, Membership, MembershipEffect, MembershipInput } from '@quorate/membership'
import {
  type Configuration,
  claimsLeadership,
  defaultLimits,
  epochInForce,
  features,
  type Limits,
  type ReplicatedState,
  type SessionStatus,
  type StateEffect,
  WatchHub,
} from '@quorate/replicated-state'
import { Admin } from './admin/admin.ts'
import { CurrentSettings, isReconfigured, type SettingsView } from './admin/current-settings.ts'
import { featureBits } from './admin/feature-support.ts'
import { AutoBootstrap } from './auto/auto-bootstrap.ts'
import { Autopilot } from './autopilot/autopilot.ts'
import { NewcomerStatus, notJoinedYet } from './autopilot/newcomers.ts'
import { Connections } from './connections/connections.ts'
import type { ClusterEffect, ClusterInput, ClusterOptions } from './contract.ts'
import { BootstrapGuard } from './lifecycle/bootstrap-guard.ts'
import { LocalStatus } from './lifecycle/local-status.ts'
import { RebootstrapGuard } from './lifecycle/rebootstrap-guard.ts'
import { Shutdown } from './lifecycle/shutdown.ts'
import { SyncTime } from './lifecycle/sync-time.ts'
import { createMachines } from './machines.ts'
import { type Inbound, type InboundState, Inbox } from './routing/inbox.ts'
import { routeAdoption, routeBootstrap } from './routing/route-bootstrap.ts'
import { routeElection } from './routing/route-election.ts'
import { routeMembership } from './routing/route-membership.ts'
import { routeShutdown } from './routing/route-shutdown.ts'
import { routeState } from './routing/route-state.ts'
import { StepContext } from './routing/step-context.ts'
import {
  type BootstrapRefusal,
  bootstrapRefusal,
  encodeSettings,
  recoveredSettings,
} from './settings.ts'
import { isCensus } from './wire/census.ts'
import type { Detour } from './wire/generated/frame.js'

export class Cluster implements Machine<ClusterInput, ClusterEffect> {
  readonly id: PeerId
  readonly membership: Membership
  readonly election: Election
  readonly state: ReplicatedState
  readonly standing: LocalStatus
  readonly watches: WatchHub
  readonly #current: CurrentSettings
  readonly #admin: Admin
  readonly #newcomer: NewcomerStatus
  readonly #founding: Founding | undefined
  readonly #auto: AutoBootstrap
  readonly #autopilot: Autopilot
  readonly #rebootstrapGuard: RebootstrapGuard
  readonly #connections: Connections
  readonly #context = new StepContext()
  readonly #inbox = new Inbox()
  readonly #bootCounter: number
  readonly #settings: Uint8Array
  readonly #timing: Timing
  readonly #syncTime: SyncTime
  readonly #shortcuts: boolean
  /** Only at a peer that may bootstrap with others, and only until it has a log. */
  #guard: BootstrapGuard | undefined
  #shutdown: Shutdown | undefined
  /** Whether the watches still hold the history of an abandoned cluster. */
  #hasAbandoned = false

  constructor(ports: Ports, options: ClusterOptions) {
    const { id, boot, isForwarded = false } = ports
    this.id = id
    this.#bootCounter = boot.counter
    const { isDurable } = ports.storage
    const { algorithm = 'bully', bootstrap, voters = 5, limits = defaultLimits } = options
    const isAuto = bootstrap === 'auto'
    const expect = isAuto ? undefined : bootstrap?.expect
    const { features: supported = features, adoptsSettings: alwaysAdopts = isAuto } = options
    assert(!isAuto || ports.list !== undefined, "bootstrap 'auto' needs a list of replicas")
    const isObserver = options.voter === false
    assert(!isObserver || bootstrap === undefined, 'an observer does not bootstrap')
    const given = { timing: options.timing, limits }
    this.#settings = encodeSettings({ ...given, algorithm, voters, isDurable })
    const rules = { supported, alwaysAdopts, isObserver }
    this.#current = new CurrentSettings({ id, own: this.#settings, ...given, ...rules })
    const { timing } = this.#current
    this.#timing = timing
    this.#syncTime = new SyncTime(timing.stickinessMs / 2)
    const { membership, election, state, founding } = createMachines(
      ports,
      { ...options, timing },
      this.#settings,
      {
        maxGrantMs: (holder) => this.#auto.maxGrantMs(holder),
        isLimited: () => this.#auto.hasLimitedGrants,
      },
    )
    this.membership = membership
    this.election = election
    this.state = state
    this.#founding = founding
    this.#current.isRestored = state.configuration !== undefined
    this.watches = new WatchHub({ revision: this.state.tree.revision })
    this.#nameCluster()
    const { transport = 'tcp', priority = 0, allow } = options
    const own = { transport, isDurable, priority, isForwarded, boot: boot.counter }
    const admits = (peer: PeerId) => allow === undefined || allow.includes(peer)
    const abilities = { featureBits: featureBits(supported), isObserver, isAuto }
    this.standing = new LocalStatus(id, expect, { ...own, ...abilities }, admits)
    this.#connections = new Connections({
      id,
      timing,
      membership,
      election,
      bootCounter: boot.counter,
      inbox: this.#inbox,
      context: this.#context,
      clusterId: () => this.clusterId,
    })
    const { standing: status } = this
    const { shortcuts = true } = options
    this.#shortcuts = shortcuts
    const connections = this.#connections
    const hasCrashed = (peer: PeerId) => connections.hasCrashed(peer)
    const shared = { id, timing, membership, election, state, standing: status, hasCrashed }
    this.#autopilot = new Autopilot({ ...shared, links: connections, shortcuts })
    // A peer without features imitates the first release, which has no newcomers.
    this.#newcomer = new NewcomerStatus(id, timing, !isObserver && supported.length > 0)
    if (shortcuts && this.#newcomer.isPending) status.joinedAt = notJoinedYet
    this.#admin = new Admin({ ...shared, context: this.#context }, connections, boot.nonce)
    this.#rebootstrapGuard = new RebootstrapGuard({
      ...shared,
      looksAround: options.looksAround !== false,
    })
    const { address, random, list, storage } = ports
    this.#auto = new AutoBootstrap({
      ...shared,
      ports: { id, address, boot, random, list, storage },
      name: options.cluster,
      mode: isAuto ? 'auto' : expect === undefined ? 'join' : 'expect',
      settings: this.#settings,
      ownTimeoutMs: options.timing.sessionTimeoutMs,
      maxSessionTimeoutMs: () => this.settings.maxSessionTimeoutMs,
      context: this.#context,
    })
    if (ports.prober !== undefined && (expect ?? 1) > 1) {
      this.#guard = new BootstrapGuard({ address: ports.address, cluster: options.cluster, timing })
    }
  }

  /** The settings that this peer runs with: the cluster's, or its own until it has a log. */
  get settings(): SettingsView {
    return this.#current.view(this.state.appliedConfiguration?.configuration)
  }

  /** The limits on this peer's operations. */
  get limits(): Limits {
    return this.settings.limits
  }

  get clusterId(): string | undefined {
    return this.standing.clusterId
  }

  get missingVoters(): readonly PeerId[] {
    return this.#autopilot.missingVoters
  }

  /** The addresses that keep this peer from bootstrapping: they accept connections but have not answered. */
  get unansweredAddresses(): readonly Address[] {
    return this.#guard?.unanswered ?? []
  }

  /** When this peer's lease and session end at the latest, because it may have been delisted. */
  get holdsUntil(): Instant {
    return this.#auto.holdsUntil
  }

  /** What `bootstrap: 'auto'` is waiting for; undefined if nothing. */
  get waitReason(): string | undefined {
    return this.#auto.waitReason
  }

  /** Whether this peer has heard of a newer automatic cluster than its own. */
  get isSuperseded(): boolean {
    return this.#auto.isSuperseded
  }

  /** Whether there is a live member that this peer could open a link to. */
  get canMeetAnybody(): boolean {
    return this.standing.canMeetAnybody(this.membership.members())
  }

  /** Whether this peer has evidence that `peer` crashed, and has had no link to it since. */
  hasCrashed(peer: PeerId): boolean {
    return this.#connections.hasCrashed(peer)
  }

  step(input: ClusterInput, now: Instant): readonly ClusterEffect[] {
    this.#auto.begin(now)
    this.#drain(now)
    this.#on(input, now)
    this.#drain(now)
    // A third of all steps only send what the step before produced.
    if (input.type === 'flush' && this.#shortcuts) return this.#context.take()
    this.#auto.work()
    this.#drain(now)
    this.#context.toAll(this.#autopilot.work(now, this.#shutdown !== undefined))
    this.#context.toAll(this.#rebootstrapGuard.work())
    this.#drain(now)
    this.#administer(now)
    this.#advanceShutdown(now)
    return this.#context.take()
  }

  deadline(): Instant | undefined {
    return earliest(
      this.membership.deadline(),
      this.#founding?.deadline(),
      this.election.deadline(),
      this.state.deadline(),
      this.#connections.deadline(),
      this.#shutdown?.deadline(),
      this.#autopilot.deadline(),
      this.#auto.deadline,
      this.#admin.deadline(),
      this.#newcomer.deadline,
      this.#current.deadline,
      this.#syncTime.deadline,
      this.#rebootstrapGuard.deadline,
      this.#guard?.deadline,
    )
  }

  #on(input: ClusterInput, now: Instant): void {
    switch (input.type) {
      case 'start':
        // The election reports only term changes, but replicated state also needs the initial term.
        this.#context.to('state', { type: 'role', role: 'follower', term: this.election.term })
        return this.#updateStatus(now)
      case 'tick':
        return this.#onTick(now)
      case 'resumed':
        this.#context.mark('suspension-noticed')
        this.#auto.resumed(input.lostMs)
        this.#context.to('election', { type: 'resumed' })
        return this.#context.to('state', input)
      case 'flush':
        return this.#onFlush(now)
      case 'persisted':
        this.#context.persisted(input.number)
        if (this.#syncTime.record(input.durationMs ?? 0, now)) this.#reportSyncTime(now)
        return
      case 'storage':
        return this.#onStorage(input.hasRoom, now)
      case 'looking-up':
        this.#rebootstrapGuard.lookUp(input.isOver, now)
        return this.#updateStatus(now)
      case 'listed':
        return this.#auto.onReading(input)
      case 'datagram':
        if (isCensus(input.bytes)) return this.#auto.onDatagram(input.from, input.bytes)
        return this.#onMembershipMessage(input, now)
      case 'discovered':
        if (this.#guard?.add(input.address, now) === true) this.#updateStatus(now)
        return this.#context.to('membership', input)
      case 'probed':
        return this.#onProbed(input, now)
      case 'metadata':
        return this.#context.to('membership', input)
      case 'frame':
        return this.#onInbound(this.#inbox.read(input, this.clusterId), input.from, now)
      case 'gossip':
        return this.#onInbound(this.#inbox.readGossip(input, this.clusterId), input.from, now)
      case 'link-opened':
      case 'link-failed':
      case 'link-closed':
      case 'verified':
        return this.#connections.on(input, now)
      case 'not-admitted':
        return this.#context.push(input)
      case 'operate':
      case 'withdraw':
      case 'read':
      case 'withdraw-read':
      case 'set-seats':
      case 'withdraw-seats':
      case 'renew-leases':
        return this.#context.to('state', input)
      case 'change-settings':
      case 'ask-transfer':
      case 'ask-recovery':
      case 'withdraw-request':
      case 'answer-recovery':
        return this.#admin.on(input, now)
      case 'transfer':
        return this.#context.to('election', input)
      case 'recover':
        return this.#onRecover(input.clusterId)
      case 'leave':
        this.#shutdown ??= new Shutdown(now, { timing: this.#timing, retires: input.retires })
        this.standing.isRetiring = input.retires
        this.#auto.stop()
        return this.#updateStatus(now)
      default:
        return unreachable(input)
    }
  }

  #onMembershipMessage(
    message: Extract<MembershipInput, { type: 'datagram' | 'stream' }>,
    now: Instant,
  ): void {
    if (this.#guard?.addReported(message, now) === true) this.#updateStatus(now)
    this.#context.to('membership', message)
  }

  #onProbed(probed: Extract<ClusterInput, { type: 'probed' }>, now: Instant): void {
    const { address, result } = probed
    this.#guard?.onProbed(probed, now)
    this.#auto.onProbed(probed)
    // Membership may have given the address up, or may know it only from gossip.
    if (result === 'peer') this.#context.to('membership', { type: 'discovered', address })
    this.#updateStatus(now)
  }

  /**
   * Without free disk space this peer makes no promises, and leads only while no other voter can.
   */
  #onStorage(hasRoom: boolean, now: Instant): void {
    if (hasRoom) this.#context.mark('storage-freed')
    else this.#context.mark('storage-full')
    this.standing.isFull = !hasRoom
    this.#context.to('election', { type: 'storage', hasRoom })
    this.#context.to('state', { type: 'storage', hasRoom })
    this.#updateStatus(now)
  }

  #reportSyncTime(now: Instant): void {
    this.standing.slowSyncMs = this.#syncTime.slowMs
    this.#updateStatus(now)
  }

  /** Forces a recovery, unless a leader has been heard since it was requested. */
  #onRecover(foundingId: string): void {
    if (this.election.leader !== undefined || this.state.configuration === undefined) return
    this.#context.mark('cluster-recovered')
    const settings = recoveredSettings(this.#settings, this.state.configuration.settings)
    this.#context.to('state', { type: 'recover', foundingId, settings })
    this.#auto.onForcedRecovery()
  }

  /** Ticks every machine whose deadline has passed. An early tick would do nothing. */
  #onTick(now: Instant): void {
    if (isDue(this.membership.deadline(), now)) this.#context.to('membership', { type: 'tick' })
    if (isDue(this.#founding?.deadline(), now)) this.#context.to('founding', { type: 'tick' })
    if (isDue(this.election.deadline(), now)) this.#context.to('election', { type: 'tick' })
    if (isDue(this.state.deadline(), now)) this.#context.to('state', { type: 'tick' })
    if (isDue(earliest(this.#rebootstrapGuard.deadline, this.#guard?.deadline), now))
      this.#updateStatus(now)
    if (this.#newcomer.onTick(now)) this.#setJoinedAt(0, now)
    if (this.#syncTime.update(now)) this.#reportSyncTime(now)
    this.#connections.tick(now)
  }

  #onFlush(now: Instant): void {
    const frames = this.#context.flush(this.clusterId, this.#bootCounter)
    for (const { to, bytes } of frames) this.#connections.send(to, bytes, now)
  }

  #onRelayed(from: PeerId, message: Detour, now: Instant): void {
    const frame = this.#connections.onRelayed(from, message, now)
    if (frame === undefined) return
    this.#onInbound(this.#inbox.readPassedOn(frame, this.clusterId), frame.from, now)
  }

  /**
   * Handles messages one at a time, so that all machines learn of a new term or leader before the
   * next message.
   */
  #onInbound(messages: readonly Inbound[], from: PeerId, now: Instant): void {
    for (const inbound of messages) {
      switch (inbound.type) {
        case 'founding':
          this.#context.to('founding', { type: 'message', from, message: inbound.message })
          break
        case 'election':
          this.#context.to('election', { type: 'message', from, message: inbound.message })
          break
        case 'state':
          this.#onStateMessage(from, inbound, now)
          break
        case 'membership':
          this.#onMembershipMessage({ type: 'stream', from, bytes: inbound.bytes }, now)
          break
        case 'heard-founded':
          this.#context.to('founding', inbound)
          break
        case 'new-boot':
        case 'earlier-boot':
        case 'known-boot':
          this.#connections.onBoot(from, inbound)
          break
        case 'admin':
          this.#admin.onMessage(from, inbound.bytes, now)
          break
        case 'detour':
          this.#onRelayed(from, inbound.message, now)
          break
        case 'mark':
          this.#context.push(inbound)
          break
        default:
          unreachable(inbound)
      }
      this.#drain(now)
    }
  }

  /**
   * The term check. A new term must reach replicated state before the first message of that term
   * does.
   */
  #onStateMessage(from: PeerId, { message, isGossip }: InboundState, now: Instant): void {
    // A pubsub message may be old, so it neither establishes a leader nor gets a stale-term reply.
    const isLate = isGossip && message.term < this.election.term
    if (isLate) return this.#context.mark('message-of-other-term')
    // Skip the term check for `follow`: a new learner sends it before it knows the current term.
    if (message.type !== 'follow') {
      const leads = !isGossip && claimsLeadership(message)
      this.#context.to('election', { type: 'observe', from, term: message.term, leads })
      this.#drain(now)
      if (message.term !== this.election.term) return this.#context.mark('message-of-other-term')
      if (leads && this.election.isRival(from)) return this.#context.mark('message-of-rival')
    }
    this.#context.to('state', { type: isGossip ? 'gossip' : 'message', from, message })
  }

  /** Steps one machine at a time until the input queue is empty. */
  #drain(now: Instant): void {
    for (let next = this.#context.next(); next !== undefined; next = this.#context.next()) {
      switch (next.room) {
        case 'membership':
          this.#onMembershipEffects(this.membership.step(next.input, now), now)
          break
        case 'founding':
          this.#onBootstrapEffects(this.#founding?.step(next.input, now) ?? [], now)
          break
        case 'election':
          this.#onElectionEffects(this.election.step(next.input, now), now)
          break
        case 'state':
          this.#onStateEffects(this.state.step(next.input, now), now)
          break
        default:
          unreachable(next)
      }
    }
  }

  #onMembershipEffects(effects: readonly MembershipEffect[], now: Instant): void {
    for (const effect of effects) {
      routeMembership(this.#context, effect, this.#connections, now)
      if (effect.type === 'member') this.#onMember(effect, now)
      else if (effect.type === 'left' && this.#shutdown?.left() === true) {
        this.#context.push({ type: 'left' })
      }
    }
  }

  #onElectionEffects(effects: readonly ElectionEffect[], now: Instant): void {
    this.#autopilot.onElection(effects, now)
    this.#admin.transfers.onElection(effects, now)
    this.#shutdown?.onElection(effects, now)
    routeElection(this.#context, effects, this.election.durableTerm)
  }

  #onMember(effect: Extract<MembershipEffect, { type: 'member' }>, now: Instant): void {
    const { member } = effect
    if (member.id === this.id) return
    this.#autopilot.onMember(member, now)
    this.#auto.onMember(member)
    const isAlive = member.status === 'alive' || member.status === 'suspect'
    this.#context.to('election', { type: isAlive ? 'alive' : 'not-alive', peer: member.id })
    if (member.status === 'dead') this.#connections.recheck(member.id)
    else if (member.status === 'alive') this.#connections.retryNow(member.id, now)
    this.#updateStatus(now)
  }

  /** Updates bootstrapping, joining and links after the members or the local status changed. */
  #updateStatus(now: Instant): void {
    const members = this.membership.members()
    const configuration = this.state.configuration
    if (configuration === undefined) {
      if (this.#founding?.isBound === true)
        this.#context.toAll(this.standing.bootstrapInputs(members))
      else routeAdoption(this.#context, this.standing.adopt(members))
    }
    this.#updateGuard(members, now)
    const mustWait =
      this.#rebootstrapGuard.mayHold(members, now) || this.#guard?.isBlocking === true
    if (this.clusterId === undefined && this.#founding !== undefined) {
      const { peers, unlike } = this.standing.candidates(members)
      const ended = this.#rebootstrapGuard.ended(members)
      const seen = { peers: mustWait ? [] : peers, unlike, ended }
      const slowSyncMs = this.standing.slowestSyncMs(members)
      this.#context.to('founding', { type: 'candidates', ...seen, slowSyncMs })
    }
    if (configuration !== undefined) this.standing.configure(configuration)
    this.#context.toAll(this.#autopilot.newPriorities())
    const conflict = this.standing.conflict(members)
    if (conflict !== undefined) this.#context.push({ type: 'refused', reason: conflict })
    for (const notice of this.standing.newForeign(members)) this.#context.push(notice)
    const tags = this.standing.tagsIfChanged()
    if (tags !== undefined) this.#context.to('membership', { type: 'tags', tags })
    this.#connections.want(this.standing.wantedLinks(members, this.#shortcuts), now)
  }

  #updateGuard(members: readonly Member[], now: Instant): void {
    const guard = this.#guard
    if (guard === undefined) return
    const hasLog = this.state.configuration !== undefined
    const mayBootstrap = !hasLog && this.standing.mayBootstrap
    const effects = mayBootstrap ? guard.update(members, now) : guard.suspend()
    for (const effect of effects) this.#context.push(effect)
    if (hasLog) this.#guard = undefined
  }

  #onBootstrapEffects(effects: readonly FoundingEffect[], now: Instant): void {
    const reasonOf = (refusal: BootstrapRefusal) => this.#reasonOf(refusal)
    routeBootstrap(this.#context, effects, this.election.durableTerm, reasonOf)
    if (effects.length > 0) this.#updateStatus(now)
  }

  #reasonOf(refusal: BootstrapRefusal): string {
    const nameOf = (peer: PeerId) => this.membership.get(peer)?.name ?? peer
    return bootstrapRefusal(refusal, this.#settings, nameOf)
  }

  /**
   * Sets the cluster id and epoch that watch cursors carry, but only once no crash can restart that
   * epoch.
   */
  #nameCluster(): void {
    const { configuration, hasBegun } = this.state
    if (configuration === undefined || !hasBegun) return
    this.watches.joined(
      configuration.foundingId,
      epochInForce(configuration, this.state.appliedConfiguration),
    )
    if (this.#hasAbandoned) this.watches.installed(0)
    this.#hasAbandoned = false
  }

  #onStateEffects(effects: readonly StateEffect[], now: Instant): void {
    this.#nameCluster()
    for (const effect of effects) {
      routeState(this.#context, effect, this.election.durableTerm)
      if (effect.type === 'applied') this.watches.applied(effect.batch)
      else if (effect.type === 'installed') this.watches.installed(effect.revision)
      else if (effect.type === 'configuration') this.#onConfiguration(effect, now)
      else if (effect.type === 'abandoned') this.#onAbandoned(now)
      else if (effect.type === 'learners') this.#onLearners(effect.learners, now)
      else if (effect.type === 'session') this.#onSession(effect.status, now)
    }
  }

  #onAbandoned(now: Instant): void {
    this.#hasAbandoned = true
    this.#updateStatus(now)
  }

  #onLearners(learners: LocalStatus['learners'], now: Instant): void {
    this.standing.learners = learners
    this.#updateStatus(now)
  }

  #onSession(status: SessionStatus, now: Instant): void {
    if (status === 'opened') this.#auto.onSessionOpened()
    if (status === 'closed' || status === 'expired') this.#shutdown?.closed(now)
    if (status === 'opened' && this.#newcomer.onSessionOpened(now)) {
      this.#setJoinedAt(this.state.session?.handle ?? 0, now)
    }
  }

  #setJoinedAt(index: number, now: Instant): void {
    this.standing.joinedAt = index
    this.#updateStatus(now)
  }

  #onConfiguration(effect: Extract<StateEffect, { type: 'configuration' }>, now: Instant): void {
    const { voters } = effect.configuration
    if (!this.#acceptSettings(effect.configuration, now)) return
    this.#auto.onConfiguration(effect.configuration)
    this.#autopilot.onVoters(voters, now)
    this.#newcomer.onConfiguration(effect.configuration)
    const { standing: status } = this
    if (status.joinedAt === notJoinedYet && !this.#newcomer.isPending) status.joinedAt = 0
    // A voter must know its own log position before it campaigns.
    this.#context.to('election', { type: 'position', last: this.state.log.last })
    this.#context.toAll(this.#autopilot.newPriorities())
    this.#context.to('election', { type: 'voters', voters })
    const wantsSession = this.#shutdown === undefined && this.#auto.mayHold
    if (wantsSession) this.#context.to('state', { type: 'open-session' })
    this.#context.push(effect)
    this.#updateStatus(now)
  }

  /** Switches to the configuration's settings. Returns false if this peer may not, or not yet. */
  #acceptSettings(configuration: Configuration, now: Instant): boolean {
    const verdict = this.#current.review(configuration, this.membership.members(), now)
    if (verdict.type === 'refused') this.#context.push({ type: 'fatal', error: verdict.error })
    if (verdict.type !== 'accepted') return false
    const { agreed, difference } = verdict
    this.standing.reconfiguredTimeoutMs = isReconfigured(agreed) ? agreed.maxSessionTimeoutMs : 0
    this.#context.to('election', { type: 'settings', algorithm: agreed.algorithm })
    if (verdict.isRetimed) this.#context.to('membership', { type: 'timing', timing: agreed.timing })
    if (difference !== undefined) this.#context.push({ type: 'settings-adopted', difference })
    return true
  }

  /** Reviews undecided settings again, and advances the administrative requests. */
  #administer(now: Instant): void {
    const { configuration } = this.state
    if (this.#current.deadline !== undefined && configuration !== undefined) {
      this.#onConfiguration({ type: 'configuration', configuration }, now)
    }
    this.#admin.work(now)
    this.#drain(now)
  }

  #advanceShutdown(now: Instant): void {
    const shutdown = this.#shutdown
    if (shutdown === undefined) return
    const voters = this.state.committedVoters
    const step = shutdown.tick(now, {
      id: this.id,
      voters,
      hasSession: (peer) => this.state.sessions.of(peer) !== undefined,
      hasRetired: (peer) => this.#autopilot.hasRetired(peer),
      leader: this.election.leader,
      configuration: this.state.configuration,
      transferee: () => this.#autopilot.transferee(now),
      isAlone: () => this.#autopilot.isAlone(),
    })
    if (step === undefined) return
    const hasSession = this.state.session !== undefined
    if (step.type === 'close-session' && !hasSession) shutdown.closed(now)
    routeShutdown(this.#context, step)
    this.#drain(now)
  }
}
