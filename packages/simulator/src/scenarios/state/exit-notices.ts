/** A process announces its exit, as with `releaseOnExit`. Gateways or an untrusted subnet rule out crash evidence. */
import type { SimulatedPeer } from '../../peer.ts'
import type { Scenario } from '../scenario.ts'
import type { Script } from '../script.ts'

const path = '/lock'
const maxTakeoverMs = 100

/** The process still runs its `exit` listeners, so it must already have given up what it held. */
function holderExits(role: 'leader' | 'follower' | 'learner'): Scenario {
  return {
    name: `the lock of a ${role} is free at once if a proxy closes its links during an idle exit`,
    run: (begin) => {
      for (const store of ['durable', 'memory'] as const) {
        const script = begin({ store, isOneMachine: false })
        const { leader, others } = script.bootstrap()
        const [follower, next] = others
        const holder =
          role === 'learner' ? script.startTwoLearners()[0] : { leader, follower }[role]
        takeLock(script, holder)
        holder.exit('idle')
        const closeLinks = script.simulation.links.takeLastFrames(script.runOf(holder).process)
        closeLinks()
        script.until('the lock is free', () => !isLocked(script, next), maxTakeoverMs)
        takeLock(script, next)
        script.check(!script.of(next).hasCrashed(holder.id), 'the notice is no crash evidence')
        script.check(next.voters?.length === 3, 'the voters have not shrunk')
        script.crash(holder)
        holder.start()
        script.conclude()
      }
    },
  }
}

export const leaderExits: Scenario = holderExits('leader')
export const followerExits: Scenario = holderExits('follower')
export const learnerExits: Scenario = holderExits('learner')

function writerExits(role: 'leader' | 'follower' | 'learner'): Scenario {
  return {
    name: `the lock of a ${role} that exits while writing is free as soon as its links close`,
    run: (begin) => {
      const script = begin({ isOneMachine: false })
      const { leader, others } = script.bootstrap()
      const [follower, next] = others
      const holder = role === 'learner' ? script.startTwoLearners()[0] : { leader, follower }[role]
      takeLock(script, holder)
      holder.exit('writing')
      script.run(maxTakeoverMs)
      script.check(isLocked(script, next), 'the lock waits for the end of the process')
      script.crash(holder)
      script.until('the lock is free', () => !isLocked(script, next), maxTakeoverMs)
      script.check(script.marks('crash-evidence') === 0, 'there is no crash evidence')
      takeLock(script, next)
      holder.start()
      script.conclude()
    },
  }
}

export const writersExit: readonly Scenario[] = (['leader', 'follower', 'learner'] as const).map(
  writerExits,
)

/** A later `exit` listener may still write, so only a FIN makes the notice count. */
export const linksBreakAfterNotice: Scenario = {
  name: 'links that break after an exit notice free no lock',
  run: (begin) => {
    const script = begin({ isOneMachine: false })
    const { leader, others } = script.bootstrap()
    const [holder, next] = others
    takeLock(script, holder)
    holder.exit('idle')
    const { process } = script.runOf(holder)
    for (const { id } of [leader, next]) script.simulation.links.break(process, id, 'remote')
    script.run(maxTakeoverMs)
    script.crash(holder)
    script.run(maxTakeoverMs)
    script.check(script.marks('exit-notice') === 0, 'no voter counts the notice')
    script.check(isLocked(script, leader), 'the lock waits for its timeout')
    holder.start()
    script.conclude()
  },
}

function gatewaysClose(role: 'leader' | 'follower'): Scenario {
  return {
    name: `gateways that close the links of a ${role} that exits while writing free nothing`,
    run: (begin) => {
      const script = begin({ isForwarded: true })
      const { leader, others } = script.bootstrap()
      const holder = role === 'leader' ? leader : others[0]
      const voters = [leader, ...others].filter((peer) => peer !== holder)
      takeLock(script, holder)
      holder.exit('writing')
      for (const voter of voters) script.shutGateway(voter)
      script.heal()
      script.run(1_000)
      script.crash(holder)
      holder.start()
      script.conclude()
    },
  }
}

export const gatewaysCloseOnLeader: Scenario = gatewaysClose('leader')
export const gatewaysCloseOnFollower: Scenario = gatewaysClose('follower')

export const delayedNotice: Scenario = {
  name: 'an exit notice that arrives after a restart frees no lock',
  run: (begin) => {
    const script = begin({ isOneMachine: false })
    const { leader, others } = script.bootstrap()
    const [holder] = others
    takeLock(script, holder)
    const deliver = exitUnheard(script, holder)
    script.check(isLocked(script, leader), 'the lock waits for its timeout')
    holder.start()
    script.settle()
    takeLock(script, holder)
    deliver()
    script.run(500)
    script.check(script.marks('exit-notice-ignored') === 2, 'both voters ignore the notice')
    script.check(isLocked(script, leader), 'the next run keeps its lock')
    script.conclude()
  },
}

/** The logs still have the session of the run that sent the notice, so its nonce matches (E3). */
export const noticeBeforeNewSession: Scenario = {
  name: 'a late exit notice does not end the lease of the next run',
  run: (begin) => {
    const script = begin({ isOneMachine: false })
    const { leader, others } = script.bootstrap()
    const campaigns = others.map((from) => script.hold({ from, when: 'pre-vote-request' }))
    const appends = script.hold({ when: 'append' })
    const deliver = exitUnheard(script, leader)
    leader.start()
    script.until('the next run leads', () => script.leader() === leader, 4_000)
    for (const held of campaigns) held.drop()
    // A vote request would make the leader step down, usually before a rival has its lease.
    for (const peer of others) script.cut(peer, leader)
    deliver()
    script.run(200)
    script.check(script.marks('exit-notice-ignored') === 2, 'both voters ignore the notice')
    script.check(script.leader() === leader, 'the next run still leads')
    appends.release()
    script.conclude()
  },
}

/** Ends a process whose notices are delayed. Returns a function that delivers them. */
function exitUnheard(script: Script, peer: SimulatedPeer): () => void {
  script.isolate(peer)
  peer.exit('idle')
  const deliver = script.simulation.links.takeLastFrames(script.runOf(peer).process)
  script.run(maxTakeoverMs)
  script.heal()
  script.crash(peer)
  return deliver
}

function takeLock(script: Script, peer: SimulatedPeer): void {
  script.check(
    script.done(script.lock(peer, path)).result?.ok === true,
    `${peer.name} has the lock`,
  )
  script.run(200)
}

function isLocked(script: Script, seenBy: SimulatedPeer): boolean {
  return script.of(seenBy).state.tree.get(path) !== undefined
}
