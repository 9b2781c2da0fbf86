/** Ephemeral keys whose holders are gone. */
import type { SimulatedPeer } from '../../peer.ts'
import type { Scenario } from '../scenario.ts'
import type { Script } from '../script.ts'

/** Whether the key exists in the copy of this peer. */
export function has(script: Script, peer: SimulatedPeer, path: string): boolean {
  return script.of(peer).state.tree.get(path) !== undefined
}

/**
 * A holder loses power and restarts from the same disk within half a second, before any peer
 * notices (S1, S2). Its new session ends the old one and deletes the old keys. Guards that
 * `open-session` ends the earlier session (replicated-state/src/kv/state-copy.ts).
 */
export const holderRestarted: Scenario = {
  name: 'a holder restarted within half a second does not inherit its keys',
  run: (begin) => {
    const script = begin()
    const { leader, others } = script.bootstrap()
    const holder = others[0]
    script.done(script.lock(holder, '/e/lock'))
    const before = script.of(holder).state.session?.handle
    holder.crash({ losesPower: true })
    script.run(300)
    script.check(has(script, leader, '/e/lock'), 'no peer has noticed')
    holder.start()
    const isOpen = () => script.of(holder).state.session !== undefined
    script.until('the restarted peer has a session', isOpen, 1_500)
    script.check(script.of(holder).state.session?.handle !== before, 'the session is new')
    for (const peer of script.peers) {
      const { state } = script.of(peer)
      const index = script.of(holder).state.appliedIndex
      script.until('the peer has caught up', () => state.appliedIndex >= index, 500)
      script.check(!has(script, peer, '/e/lock'), `the old key is gone at ${peer.name}`)
    }
    script.done(script.lock(holder, '/e/lock'))
    script.conclude()
  },
}

/**
 * All voters are asked to stop, one of them a little later. That voter still finds a majority to
 * close its session, so none of their keys remain afterwards (S1). Guards `mayGo` in
 * shutdown/shutdown.ts.
 */
export const allLeave: Scenario = {
  name: 'all voters stop gracefully, and all their keys are deleted',
  run: (begin) => {
    const script = begin()
    script.bootstrap()
    for (const peer of script.peers) script.done(script.lock(peer, `/e/${peer.name}`))
    const left: string[] = []
    script.simulation.watch({
      onNotice: ({ name, host }, { type }) => {
        if (type !== 'left') return
        if (host.cluster.state.tree.get(`/e/${name}`) === undefined) left.push(name)
      },
    })
    for (const peer of script.peers) {
      if (peer === script.peers[2]) script.run(600)
      script.leave(peer)
    }
    script.until('all have stopped', () => script.simulation.runs().length === 0, 4_000)
    script.check(left.length === 3, `every peer saw its key deleted, not only ${left}`)
    for (const peer of script.peers) peer.start()
    script.conclude()
  },
}
