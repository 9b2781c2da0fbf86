/** Bootstrapping a cluster while peers die and messages are delayed. */
import type { SimulatedPeer } from '../../peer.ts'
import type { Held } from '../messages.ts'
import type { Scenario } from '../scenario.ts'
import type { Script } from '../script.ts'

/** Time to bootstrap after abandoning an earlier proposal: its timeout, plus detecting a death. */
const patienceMs = 20_000

function startAll(script: Script, count: number): readonly SimulatedPeer[] {
  for (let i = 0; i < count; i++) script.start({ hasBootstrap: true })
  return script.peers
}

/**
 * A proposed initial voter dies before it accepts (V1). A fourth peer replaces it once the first
 * proposal is abandoned. Guards that an acceptance times out, and that peers are released when a
 * majority abandons the proposal (election/src/bootstrap/bootstrap.ts).
 */
export const deathBeforeAccepting: Scenario = {
  name: 'an initial voter dies before it accepts',
  run: (begin) => {
    const script = begin()
    const peers = startAll(script, 4)
    const proposals = holdProposals(script)
    const victim = membersOf(proposals, peers).at(-1) as SimulatedPeer
    script.crash(victim)
    proposals.release()
    script.until('the others bootstrap', () => script.leader() !== undefined, patienceMs)
    victim.start()
    script.settle()
    script.conclude()
  },
}

/**
 * A proposed initial voter dies after it has durably accepted, but before any other peer knows. It
 * returns bound to a proposal that the others have abandoned (V1, E1).
 */
export const deathAfterAccepting: Scenario = {
  name: 'an initial voter dies after it accepts',
  run: (begin) => {
    const script = begin()
    const peers = startAll(script, 4)
    const proposals = holdProposals(script)
    const victim = membersOf(proposals, peers).at(-1) as SimulatedPeer
    const replies = script.hold({ from: victim, when: () => true })
    proposals.release()
    const hasAccepted = () => replies.messages.some(({ type }) => type === 'accept')
    script.until('the victim has accepted', hasAccepted, 2_000)
    script.crash(victim)
    script.until('the others bootstrap', () => script.leader() !== undefined, patienceMs)
    replies.drop()
    victim.start()
    script.settle()
    script.conclude()
  },
}

/**
 * The last acceptance reaches a minority in time, and the majority only after it has abandoned the
 * proposal (V1). If the minority installed the cluster alone, it could never elect a
 * leader, and the others would be too few for another cluster. Guards that a cluster starts only
 * when a majority is known never to abandon it (election/src/bootstrap/bootstrap.ts).
 */
export const bootstrapByMinority: Scenario = {
  name: 'a minority does not install a bootstrap that the majority has abandoned',
  run: (begin) => {
    const script = begin({ expect: 5, store: 'memory' })
    const peers = startAll(script, 6)
    const proposals = holdProposals(script)
    const members = membersOf(proposals, peers)
    const last = members.at(-1)
    const late = members.slice(0, 3).flatMap((to) => [
      script.hold({ from: last, to, when: 'accept' }),
      // A ratification also reveals that all members have accepted.
      script.hold({ to, when: 'ratify' }),
    ])
    proposals.release()
    script.until(
      'a majority abandons it',
      () => script.marks('founding-abandoned') >= 3,
      patienceMs,
    )
    for (const rule of late) rule.release()
    script.until('a cluster is bootstrapped', () => script.leader() !== undefined, patienceMs)
    script.settle()
    script.conclude()
  },
}

/**
 * Gossip shows four live peers, but one has a full disk and cannot accept a proposal (V1). Guards
 * that the others bootstrap without it, even if it would be the proposer
 * (election/src/bootstrap/candidates.ts).
 */
export const bootstrapWithoutAFullDisk: Scenario = {
  name: 'one of four bootstrapping peers has a full disk, and three are expected',
  run: (begin) => {
    for (const n of [0, 1, 2, 3]) {
      const script = begin()
      for (let i = 0; i < 4; i++) script.add({ hasBootstrap: true })
      script.fillDisk(script.peers[n] as SimulatedPeer)
      for (const peer of script.peers) peer.start()
      script.until('the others bootstrap', () => script.leader() !== undefined, patienceMs)
      script.conclude()
    }
  },
}

/**
 * Two of three initial memory voters crash and are replaced. They crash either before the proposal
 * arrives, or after all have accepted but before any ratification arrives. No peer is left to tell
 * the proposer the outcome (V1). Guards that crash evidence releases the proposer.
 */
export const othersReplaced: Scenario = {
  name: 'only the proposer of a memory bootstrap survives',
  run: (begin) => {
    for (const lost of ['propose', 'ratify'] as const) {
      const script = begin({ store: 'memory' })
      const peers = startAll(script, 3).slice()
      const proposals = holdProposals(script)
      const replies = script.hold({ when: 'ratify' })
      const [, ...others] = membersOf(proposals, peers)
      if (lost === 'propose') proposals.drop()
      else proposals.release()
      // Each of the three sends to both others.
      if (lost === 'ratify') script.until('all have ratified', () => replies.count >= 6, 1_000)
      replies.drop()
      for (const other of others) script.crash(other)
      startAll(script, 2)
      script.settle(patienceMs)
      script.conclude()
    }
  },
}

/**
 * Three peers are healthy, and a fourth crashes and restarts about every second without crash
 * evidence (V1). Until its earlier runs are declared dead, there seem to be six or more peers, most
 * of which never accept. Guards that silent peers are not counted when there are enough without
 * them (`candidates` in cluster/src/status/local-status.ts).
 */
export const crashesAgainAndAgain: Scenario = {
  name: 'one of four bootstrapping peers crashes repeatedly',
  run: (begin) => {
    for (const seed of [7, 9, 10, 11]) {
      const script = begin({ seed, store: 'memory', isForwarded: true })
      const hasLeader = () => script.leader() !== undefined
      for (let runs = 1; !hasLeader(); runs++) {
        script.check(runs < 10, 'the others bootstrap')
        const [crashing] = startAll(script, 1).slice(-1) as [SimulatedPeer]
        if (runs === 1) startAll(script, 3)
        // The first crash comes just before they bootstrap.
        script.run(runs === 1 ? 390 : script.world.between(500, 1_500))
        if (!hasLeader()) script.crash(crashing)
      }
      script.settle()
      script.conclude()
    }
  },
}

/**
 * An initial voter with a disk dies after ratifying, and returns after both others were replaced in
 * turn (V1). Guards that it learns from gossip that its bootstrap succeeded (`foundings` in
 * cluster/src/status/local-status.ts). No other initial voter is left to tell it, so it would
 * stay bound forever.
 */
export const othersReplacedSince: Scenario = {
  name: 'an initial voter returns after all other initial voters were replaced',
  run: (begin) => {
    const script = begin()
    const initialVoters = startAll(script, 3).slice()
    const proposals = holdProposals(script)
    const returning = membersOf(proposals, initialVoters).at(-1) as SimulatedPeer
    const others = initialVoters.filter((initialVoter) => initialVoter !== returning)
    const replies = script.hold({
      to: returning,
      when: ({ type }) => type !== 'propose' && type !== 'accept',
    })
    proposals.release()
    const own = script.hold({ from: returning, when: 'ratify' })
    script.until('it has ratified', () => own.count > 0, 5_000)
    script.crash(returning)
    own.drop()
    replies.drop()
    startAll(script, 3)
    script.settle()
    for (const gone of [returning, ...others]) {
      if (gone !== returning) script.crash(gone)
      const isReplaced = () => {
        const voters = script.leader()?.run?.host.cluster.state.committedVoters
        return voters?.length === 3 && !voters.includes(gone.id)
      }
      script.until('the crashed voter is replaced', isReplaced, 60_000)
    }
    returning.start()
    script.settle(10_000)
    script.conclude()
  },
}

/**
 * Three new peers start together beside a running cluster, with an address list that has many dead
 * entries. They find each other long before they reach the cluster. Guards that peers try every
 * address before they bootstrap (cluster/src/bootstrap/rebootstrap-guard.ts).
 */
export const startedBesideACluster: Scenario = {
  name: 'three new peers start beside a cluster, with a long address list',
  run: (begin) => {
    const script = begin()
    script.bootstrap()
    const { discovery } = script.simulation
    discovery.isSilent = true
    const addressOf = (peer: SimulatedPeer) => script.runOf(peer).process.address
    const voters = script.peers.map(addressOf)
    const joining = startAll(script, 3).slice(voters.length)
    const down = Array.from({ length: 10 }, (_, n) => `10.0.1.${n}:7000`)
    const listed = [...joining.map(addressOf), ...down, ...voters]
    for (const peer of joining) discovery.list(script.runOf(peer).process, listed)
    script.settle(10_000)
    script.conclude()
  },
}

/**
 * Three new peers find each other directly, while the running cluster is behind a DNS name that
 * resolves slowly because the first name server is down. Guards that they wait for the lookup
 * (`lookUp` in cluster/src/bootstrap/rebootstrap-guard.ts).
 */
export const startedBesideAName: Scenario = {
  name: 'three new peers start beside a cluster whose DNS name resolves slowly',
  run: (begin) => {
    const script = begin()
    script.bootstrap()
    const { discovery } = script.simulation
    discovery.isSilent = true
    const addressOf = (peer: SimulatedPeer) => script.runOf(peer).process.address
    const voters = script.peers.map(addressOf)
    const joining = startAll(script, 3).slice(voters.length)
    for (const peer of joining) {
      const { process } = script.runOf(peer)
      discovery.list(process, joining.map(addressOf))
      discovery.lookUp(process, voters, 5_010)
    }
    script.run(5_000)
    script.settle(2_000)
    script.conclude()
  },
}

/** Waits for the first bootstrap proposal, and holds it back from all peers. */
function holdProposals(script: Script): Held {
  const proposals = script.hold({ when: 'propose' })
  script.until('a peer proposes a bootstrap', () => proposals.count > 0, 5_000)
  return proposals
}

/** The members of the first proposal, the proposer first. */
function membersOf({ messages }: Held, peers: readonly SimulatedPeer[]): readonly SimulatedPeer[] {
  const proposed = messages.find((message) => message.type === 'propose')
  const ids = proposed?.type === 'propose' ? proposed.proposal.voters : []
  return ids.flatMap((id) => peers.filter((peer) => peer.id === id))
}
