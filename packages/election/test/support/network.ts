/**
 * Election machines on the test network, with slow disks, drifting clocks, pauses, and crashes with
 * a restart from the stored vote. The invariants are checked throughout.
 */
import assert from 'node:assert/strict'
import { lanTiming, type PeerId, type Timing } from '@quorate/kernel'
import { type Faults, TestNetwork, TestProcess } from '@quorate/kernel/testing'
import {
  type Algorithm,
  comparePositions,
  decodeElectionMessage,
  decodeVote,
  Election,
  type ElectionEffect,
  type ElectionInput,
  type ElectionMessage,
  encodeElectionMessage,
  type Position,
  type TransferOutcome,
} from '../../src/index.ts'

export const noFaults: Faults = { loss: 0, doubled: 0, delayMs: [0.2, 0.4] }

export class Peer extends TestProcess<ElectionInput, ElectionEffect> {
  election!: Election
  stored: Uint8Array | undefined
  last: Position = { term: 0, index: 1 }
  #highestTerm = 0
  readonly #network: Network

  constructor(network: Network, id: PeerId) {
    super(network, id, { type: 'tick' })
    this.#network = network
  }

  /** Starts the peer from its stored state. */
  start(): void {
    const network = this.#network
    this.election = new Election({
      id: this.id,
      timing: network.timing,
      algorithm: network.algorithm,
      random: network.fork(),
      restored: this.stored === undefined ? undefined : decodeVote(this.stored),
      hasRestarted: this.boots > 0,
      now: this.now,
    })
    this.boot(this.election)
    this.input({ type: 'position', last: this.last })
    this.input({ type: 'learners', learners: network.learners })
    this.input({ type: 'voters', voters: network.voters })
    for (const other of network.up) {
      network.link(this, other)
      network.link(other, this)
    }
  }

  /** kill -9. Each live peer gets crash evidence after a moment, unless that is prevented. */
  override crash(hasEvidence = true): void {
    super.crash()
    const network = this.#network
    const { id: peer, boots } = this
    for (const other of network.up) {
      network.after(network.between([1, 3]), () => {
        if (this.boots !== boots) return
        other.deliver({ type: 'disconnected', peer })
        if (!hasEvidence) return
        other.deliver({ type: 'not-alive', peer })
        other.deliver({ type: 'crashed', peer })
      })
    }
  }

  setPosition(last: Position): void {
    this.last = last
    this.deliver({ type: 'position', last })
  }

  protected perform(effects: readonly ElectionEffect[]): void {
    assert.ok(this.election.term >= this.#highestTerm, 'E5: a term decreased')
    this.#highestTerm = this.election.durableTerm
    for (const effect of effects) this.#perform(effect)
  }

  #perform(effect: ElectionEffect): void {
    const network = this.#network
    if (effect.type === 'send') this.#send(effect.to, effect.message)
    else if (effect.type === 'mark') network.count(effect.mark)
    else if (effect.type === 'confirmed') network.checkConfirmed(effect.id)
    else if (effect.type === 'role' && effect.role === 'leader')
      network.checkTerm(this, effect.term)
    else if (effect.type === 'quiesce' && effect.target !== undefined) this.#catchUp(effect.target)
    else if (effect.type === 'transfer') {
      network.transfers.push({ from: this.id, to: effect.target, outcome: effect.outcome })
    } else if (effect.type === 'persist') {
      const store = () => {
        this.stored = effect.bytes
      }
      this.write(store, { type: 'persisted', token: effect.token })
    }
  }

  #send(to: PeerId, sent: ElectionMessage): void {
    const network = this.#network
    network.sent.set(sent.type, (network.sent.get(sent.type) ?? 0) + 1)
    network.checkVote(this, to, sent)
    const message = decodeElectionMessage(encodeElectionMessage(sent))
    assert.ok(message !== undefined)
    network.transmit(() => {
      if (!network.isCut(this.id, to))
        network.input(to, { type: 'message', from: this.id, message })
    })
  }

  /** Imitates the log: appends stop, and the target catches up if this leader reaches it. */
  #catchUp(target: PeerId): void {
    const network = this.#network
    const { last } = this
    this.after(network.between(network.faults.delayMs), () => {
      if (network.isCut(this.id, target)) return
      const { term } = this.election
      const peer = network.peer(target)
      peer.deliver({ type: 'observe', from: this.id, term, leads: true })
      if (this.election.role !== 'leader' || peer.election.term !== term || !peer.isUp) return
      if (peer.isPaused || comparePositions(this.last, last) !== 0) return
      peer.setPosition(last)
      this.deliver({ type: 'quiesced', target })
    })
  }
}

export class Network extends TestNetwork<Peer> {
  readonly sent = new Map<ElectionMessage['type'], number>()
  readonly transfers: { from: PeerId; to: PeerId; outcome: TransferOutcome }[] = []
  readonly timing: Timing
  readonly algorithm: Algorithm
  readonly voters: readonly PeerId[]
  readonly learners: readonly PeerId[]
  readonly #leaderOf = new Map<number, PeerId>()
  readonly #votes = new Map<string, PeerId>()
  /** The longest log position that a majority has held, for each term of such entries. */
  readonly #committed = new Map<number, Position>()
  /** For each requested confirmation, the highest term that had been won at the time. */
  readonly #asked = new Map<number, { term: number; wonTerm: number }>()
  #wonTerm = 0
  #nextId = 0

  constructor(options: {
    seed: number
    voters: readonly PeerId[]
    learners?: readonly PeerId[]
    timing?: Timing
    drift?: boolean
    algorithm?: Algorithm
  }) {
    super(options.seed, noFaults)
    this.algorithm = options.algorithm ?? 'bully'
    this.timing = options.timing ?? lanTiming
    this.voters = options.voters
    this.learners = options.learners ?? []
    const rho = options.drift === true ? this.timing.driftBound : 0
    for (const id of [...this.voters, ...this.learners]) {
      const peer = new Peer(this, id)
      peer.rate = 1 + this.between([-rho, rho])
      peer.offset = this.between([0, 1_000])
      this.peers.set(id, peer)
    }
    for (const peer of this.peers.values()) peer.start()
  }

  leaders(): Peer[] {
    return this.up.filter((peer) => this.isLeader(peer))
  }

  isLeader(peer: Peer): boolean {
    return peer.isUp && peer.election.isLeader(peer.now)
  }

  input(id: PeerId, input: ElectionInput): void {
    this.peer(id).deliver(input)
  }

  /** Heals all cuts and reopens all links. */
  override heal(): void {
    super.heal()
    for (const from of this.up) for (const to of this.peers.values()) this.link(from, to)
  }

  /** Opens a link after a moment. */
  link(from: Peer, to: Peer): void {
    if (from === to) return
    this.after(this.between([0.2, 2]), () => {
      if (!to.isUp) return
      from.deliver({ type: 'connected', peer: to.id })
      from.deliver({ type: 'alive', peer: to.id })
    })
  }

  /** The leader appends an entry, and each follower that it reaches copies it. */
  replicate(): void {
    const running = this.up.filter(({ isPaused }) => !isPaused)
    for (const leader of running) {
      if (leader.election.role !== 'leader') continue
      const { term } = leader.election
      const last = { term, index: leader.last.index + 1 }
      leader.setPosition(last)
      for (const peer of running) {
        if (peer === leader || this.isCut(leader.id, peer.id) || this.random.next() < 0.3) continue
        peer.input({ type: 'observe', from: leader.id, term, leads: true })
        if (peer.election.term === term) peer.setPosition(last)
      }
      const holders = this.voters.filter((id) => comparePositions(this.peer(id).last, last) === 0)
      if (2 * holders.length > this.voters.length) this.#committed.set(term, last)
    }
  }

  /** Asks every running peer to confirm that it is the leader. */
  confirmAll(): void {
    for (const peer of this.peers.values()) {
      if (!peer.isUp || peer.election.role !== 'leader') continue
      const id = ++this.#nextId
      this.#asked.set(id, { term: peer.election.term, wonTerm: this.#wonTerm })
      this.input(peer.id, { type: 'confirm', id })
    }
  }

  checkTerm(peer: Peer, term: number): void {
    const other = this.#leaderOf.get(term) ?? peer.id
    assert.equal(other, peer.id, `E1: two leaders in term ${term}`)
    this.#leaderOf.set(term, peer.id)
    assert.equal(peer.election.durableTerm, term, 'a leader leads in a durable term')
    for (const [earlier, last] of this.#committed) {
      if (earlier >= term || comparePositions(peer.last, last) >= 0) continue
      assert.fail(`E4: ${peer.id} leads term ${term} without what term ${earlier} committed`)
    }
    this.#wonTerm = Math.max(this.#wonTerm, term)
  }

  checkConfirmed(id: number): void {
    const asked = this.#asked.get(id)
    if (asked === undefined) return
    assert.ok(asked.wonTerm <= asked.term, 'a deposed leader was confirmed')
    this.#asked.delete(id)
  }

  checkVote(from: Peer, to: PeerId, message: ElectionMessage): void {
    if (message.type === 'vote' && message.granted) this.#oneVote(from, message.term, to)
    if (message.type === 'vote-request') this.#oneVote(from, message.term, from.id)
    if (message.type === 'vote-request' || message.type === 'beat' || message.type === 'beat-ack') {
      const stored = from.stored === undefined ? undefined : decodeVote(from.stored)
      assert.equal(stored?.term, message.term, 'a term is durable before anything is sent in it')
    }
  }

  #oneVote(from: Peer, term: number, to: PeerId): void {
    const key = `${from.id} ${term}`
    const other = this.#votes.get(key) ?? to
    assert.equal(other, to, `E2: ${from.id} voted twice in term ${term}`)
    this.#votes.set(key, to)
    const stored = from.stored === undefined ? undefined : decodeVote(from.stored)
    assert.deepEqual(stored, { term, vote: to }, 'a vote is durable before it is sent')
  }

  protected override checkInvariants(): void {
    let leader: Peer | undefined
    for (const peer of this.peers.values()) {
      if (!this.isLeader(peer)) continue
      if (leader !== undefined) assert.fail(`E3: ${leader.id} and ${peer.id} lead at ${this.now}`)
      leader = peer
    }
  }
}
