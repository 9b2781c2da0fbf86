/** Lifelines show the end of a process where no refusal is trusted, and never show that of a live one. */
import { wanTiming } from '@quorate/kernel'
import type { SimulatedPeer } from '../../peer.ts'
import type { Scenario } from '../scenario.ts'
import type { Script, Setting } from '../script.ts'

const path = '/lock'
const maxTakeoverMs = 100
const withLifelines = { hasLifelines: true, isOneMachine: false } as const
const roles = ['leader', 'follower', 'learner'] as const
type Role = (typeof roles)[number]

export const killedHolders: readonly Scenario[] = roles.map((role) => ({
  name: `lifelines free the lock of a killed ${role} at once, but not before its last write`,
  run: (begin) => {
    for (const store of ['durable', 'memory'] as const) {
      const { script, holder, next } = withHolder(begin, role, { store })
      holder.exit('writing-in-worker')
      script.run(maxTakeoverMs)
      script.check(isLocked(script, next), 'the lock waits for the end of the process')
      script.crash(holder)
      script.until('the lock is free', () => !isLocked(script, next), maxTakeoverMs)
      script.check(!script.of(next).hasCrashed(holder.id), 'no bootstrap rule has evidence')
      script.check(script.marks('crash-witnessed') === 0, 'membership has none either')
      holder.start()
      script.conclude()
    }
  },
}))

export const killedOnOneMachine: Scenario = {
  name: 'on one machine, lifelines delay neither the refusal nor the death of a killed peer',
  run: (begin) => {
    for (const role of roles) {
      const { script, holder, next } = withHolder(begin, role, { isOneMachine: true })
      script.crash(holder)
      const isDead = () => script.of(next).membership.get(holder.id)?.status === 'dead'
      script.until('the lock is free', () => !isLocked(script, next), maxTakeoverMs)
      script.until('its death is known', isDead, maxTakeoverMs)
      script.check(script.of(next).hasCrashed(holder.id), 'a recovery has its evidence')
    }
  },
}

export const rejectingFirewall: Scenario = {
  name: 'a firewall that rejects frees no lock of a live holder',
  run: (begin) => {
    for (const hasLifelines of [true, false]) {
      const script = begin({ hasLifelines })
      const { leader, others } = script.bootstrap()
      const [holder] = others
      if (hasLifelines) awaitWatchers(script, holder)
      takeLock(script, holder)
      const { process } = script.runOf(holder)
      script.isolate(holder)
      script.simulation.links.resetFlows(process)
      script.simulation.lifelines.endAll(process, 'reset', 0, 'drained')
      script.run(3_000)
      script.check(isLocked(script, leader), 'the lock waits for the session timeout')
      script.conclude()
    }
  },
}

export const killedBesideOneVoter: Scenario = {
  name: 'the only voter frees the lock of a killed learner by its lifelines',
  run: (begin) => {
    const { script, holder, next } = withHolder(begin, 'learner', { expect: 1 })
    script.run(10_000)
    script.crash(holder)
    script.until('the lock is free', () => !isLocked(script, next), maxTakeoverMs)
  },
}

export const slowlyDyingLeader: Scenario = {
  name: 'a wide-area leader that falls silent before it ends is shown by its lifelines',
  run: (begin) => {
    for (const silentMs of [900, 1_200, 1_500]) {
      const script = begin({ ...withLifelines, timing: wanTiming })
      script.startMany(3, { hasBootstrap: true })
      const leader = script.settle(30_000)
      awaitWatchers(script, leader)
      script.run(3_000)
      script.pause(leader)
      script.run(silentMs)
      script.crash(leader)
      const isShown = () => script.marks('lifeline-evidence') === 2
      script.until('both other voters have evidence', isShown, maxTakeoverMs)
    }
  },
}

function middlebox(role: Role): Scenario {
  return {
    name: `a middlebox that ends all connections of a live ${role} frees nothing`,
    run: (begin) => {
      const { script, holder, next } = withHolder(begin, role)
      const { process } = script.runOf(holder)
      for (const ending of ['closed', 'reset'] as const) {
        for (const first of ['drained', 'unread'] as const) {
          for (const apartMs of [0, 50, 200]) {
            // A frozen holder sends no keep-alive that would void the reports.
            if (apartMs === 0) script.pause(holder)
            script.simulation.links.resetFlows(process)
            script.simulation.lifelines.endAll(process, ending, apartMs, first)
            script.run(250)
            script.resume(holder)
            script.run(1_100)
            awaitWatchers(script, holder)
          }
        }
      }
      script.check(script.marks('lifeline-evidence') === 0, 'no voter has evidence')
      script.check(isLocked(script, next), 'the holder has kept its lock')
      script.crash(holder)
      script.until('the lock is free', () => !isLocked(script, next), maxTakeoverMs)
    },
  }
}

export const middleboxAtLeader: Scenario = middlebox('leader')
export const middleboxAtLearner: Scenario = middlebox('learner')

export const twoMiddleboxes: Scenario = {
  name: 'a firewall and a proxy that each end one idle lifeline free nothing while the links stay open',
  run: (begin) => {
    for (const role of roles.toReversed()) {
      const { script, holder, next } = withHolder(begin, role)
      const { lifelines } = script.simulation
      script.pause(holder)
      for (const pair of lifelines.pairsOf(script.runOf(holder).process)) {
        lifelines.endOne(pair, 'unread', 'reset')
        lifelines.endOne(pair, 'drained', 'closed')
      }
      script.run(250)
      script.resume(holder)
      script.run(1_100)
      script.check(script.marks('lifeline-evidence') === 0, 'no voter has evidence')
      awaitWatchers(script, holder)
      script.crash(holder)
      script.until('the lock is free', () => !isLocked(script, next), maxTakeoverMs)
    }
  },
}

export const endingsDuringStall: Scenario = {
  name: 'stalled voters do not take two distant endings of lifelines for the signature',
  run: (begin) => {
    const { script, holder } = withHolder(begin, 'learner')
    const { lifelines } = script.simulation
    const pairs = lifelines.pairsOf(script.runOf(holder).process)
    const voters = script.peers.slice(0, 3)
    for (const peer of [...voters, holder]) script.pause(peer)
    for (const pair of pairs) lifelines.endOne(pair, 'drained', 'closed')
    script.run(700)
    for (const pair of pairs) lifelines.endOne(pair, 'unread', 'reset')
    script.simulation.links.resetFlows(script.runOf(holder).process)
    script.run(10)
    for (const voter of voters) script.resume(voter)
    script.run(1_500)
    script.check(script.marks('lifeline-evidence') === 0, 'no voter has evidence')
    script.conclude()
  },
}

export const behindNat: Scenario = {
  name: 'a peer behind NAT gets no lifelines, and says so once',
  run: (begin) => {
    const script = begin(withLifelines)
    const { leader } = script.bootstrap()
    const holder = script.add({ hasBootstrap: false })
    script.simulation.lifelines.translated.add(holder.machine)
    holder.start()
    script.settle()
    takeLock(script, holder)
    script.run(40_000)
    script.check(script.of(holder).lifelines?.state === 'translated', 'it knows the reason')
    script.check(script.marks('lifeline-warning') === 1, 'it has warned once')
    script.crash(holder)
    script.run(1_000)
    script.check(isLocked(script, leader), 'the lock waits for its timeout')
  },
}

export const withoutResets: readonly Scenario[] = (['closed', 'nothing'] as const).map(
  (ending) => ({
    name: `a peer is not covered while a new proxy ${ending === 'closed' ? 'turns its resets into FINs' : 'drops its resets'}`,
    run: (begin) => {
      const { script, holder, next } = withHolder(begin, 'learner')
      const { lifelines } = script.simulation
      lifelines.resetsBecome.set(holder.machine, ending)
      lifelines.endAll(script.runOf(holder).process, 'closed')
      script.run(70_000)
      const trials = lifelines.trials
      script.run(60_000)
      script.check(lifelines.trials - trials <= 3, 'it tries each path once a minute')
      script.check(script.of(holder).lifelines?.state === 'no-reset', 'it knows the reason')
      script.check(script.marks('lifeline-warning') === 1, 'it has warned once')
      script.check(script.marks('lifeline-evidence') === 0, 'no voter has evidence')
      lifelines.resetsBecome.clear()
      awaitWatchers(script, holder, 61_000)
      script.crash(holder)
      script.until('the lock is free', () => !isLocked(script, next), maxTakeoverMs)
    },
  }),
)

export const rememberedTrials: Scenario = {
  name: 'a path that keeps ending lifelines is tried twice a minute',
  run: (begin) => {
    const { script, holder } = withHolder(begin, 'learner')
    const { lifelines } = script.simulation
    for (const peer of script.peers) awaitWatchers(script, peer)
    const trials = lifelines.trials
    for (let n = 0; n < 10; n++) {
      lifelines.endAll(script.runOf(holder).process, 'closed')
      script.run(3_000)
      awaitWatchers(script, holder)
    }
    script.check(lifelines.trials - trials === 3, 'each of three paths has had a second trial')
  },
}

export const busyMainThread: Scenario = {
  name: 'a holder whose main thread needs 15 s for a pair opens it at the first attempt',
  run: (begin) => {
    const { script, holder, next } = withHolder(begin, 'learner')
    const { lifelines } = script.simulation
    lifelines.dialMs.set(holder.machine, 15_000)
    lifelines.endAll(script.runOf(holder).process, 'reset')
    script.run(15_000)
    awaitWatchers(script, holder)
    script.check(script.marks('lifeline-warning') === 0, 'it has not warned')
    script.crash(holder)
    script.until('the lock is free', () => !isLocked(script, next), maxTakeoverMs)
  },
}

export const liveChanges: Scenario = {
  name: 'lifelines follow new addresses, new voters and a one-way partition without evidence',
  run: (begin) => {
    const { script, holder, next } = withHolder(begin, 'learner', { isOnLan: true })
    const voters = script.peers.slice(0, 3)
    const changes = [
      () => holder.changeAddress(),
      () => next.changeAddress(),
      () => script.setVoterCount(next, 5),
      () => script.setVoterCount(next, 3),
      () => voters.map((voter) => script.cut(voter, holder)),
      () => voters.map((voter) => script.cut(holder, voter)),
    ]
    for (const change of changes) {
      change()
      script.run(12_000)
      script.heal()
      script.settle(20_000)
      awaitWatchers(script, holder)
    }
    script.check(script.marks('lifeline-evidence') === 0, 'no voter has evidence')
    takeLock(script, holder)
    script.crash(holder)
    script.until('the lock is free', () => !isLocked(script, next), maxTakeoverMs)
  },
}

export const lateSignature: Scenario = {
  name: 'the lifelines of an earlier run say nothing about the next one',
  run: (begin) => {
    const { script, holder, next } = withHolder(begin, 'follower')
    const { lifelines } = script.simulation
    const pairs = lifelines.pairsOf(script.runOf(holder).process)
    holder.crash({ losesPower: true })
    holder.start()
    script.settle()
    takeLock(script, holder)
    for (const pair of pairs) {
      pair.open.add('drained').add('unread')
      lifelines.endOne(pair, 'drained', 'closed')
      lifelines.endOne(pair, 'unread', 'reset')
    }
    script.run(500)
    script.check(script.marks('lifeline-evidence') === 0, 'no voter has evidence')
    script.check(isLocked(script, next), 'the next run keeps its lock')
  },
}

/** Starts a cluster in which a peer of this role has the lock. `next` is another voter. */
function withHolder(
  begin: (setting?: Setting) => Script,
  role: Role,
  setting: Setting = {},
): { script: Script; holder: SimulatedPeer; next: SimulatedPeer } {
  const script = begin({ ...withLifelines, ...setting })
  const { leader, others } = script.bootstrap()
  const [follower, next = leader] = others
  const holder = role === 'learner' ? script.startTwoLearners()[0] : { leader, follower }[role]
  awaitWatchers(script, holder)
  takeLock(script, holder)
  return { script, holder, next }
}

function awaitWatchers(script: Script, holder: SimulatedPeer, withinMs = 3_000): void {
  const isWatched = () => {
    const { watchedBy = [] } = script.of(holder).lifelines ?? {}
    return holder.voters?.every((id) => id === holder.id || watchedBy.includes(id)) === true
  }
  script.until(`all other voters watch ${holder.name}`, isWatched, withinMs)
}

function takeLock(script: Script, peer: SimulatedPeer): void {
  const { result } = script.done(script.lock(peer, path))
  script.check(result?.ok === true, `${peer.name} has the lock`)
  script.run(200)
}

function isLocked(script: Script, seenBy: SimulatedPeer): boolean {
  return script.of(seenBy).state.tree.get(path) !== undefined
}
