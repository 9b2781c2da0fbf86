/** A put replaces a key's lifetime (S1), and a TTL counts the time before an orderly stop (S6). */
import type { SimulatedPeer } from '../../peer.ts'
import type { Write } from '../../workload/history.ts'
import type { Scenario } from '../scenario.ts'
import type { Script } from '../script.ts'
import { has } from './orphaned-keys.ts'

const path = '/e/1'

function put(script: Script, peer: SimulatedPeer, lifetime: 'session' | number = 'session'): Write {
  return script.write(peer, (value) => ({ type: 'put', path, value, lifetime }))
}

export const takenOverKey: Scenario = {
  name: 'a put moves an ephemeral key to its own session, unless its transaction fails',
  run: (begin) => {
    const script = begin()
    const { leader, others } = script.bootstrap()
    script.done(script.lock(others[0], path))
    script.done(put(script, others[1]))
    script.done(
      script.write(leader, (value) => ({
        type: 'transaction',
        steps: [
          { type: 'put', path, value, lifetime: 'session' },
          { type: 'delete', path: '/e/missing' },
        ],
      })),
    )
    const owner = script.of(leader).state.tree.get(path)?.owner
    script.check(owner === script.of(others[1]).state.session?.handle, 'the second peer owns it')
    script.conclude()
  },
}

export const ttlAcrossRestarts: readonly Scenario[] = (
  [
    ['a sole voter', 1, () => true],
    ['all three voters', 3, () => true],
    ['the leader', 3, (isLeader: boolean) => isLeader],
    ['both followers', 3, (isLeader: boolean) => !isLeader],
  ] as const
).map(([subject, voters, stops]) => ({
  name: `a TTL counts the time before an orderly restart of ${subject}`,
  run: (begin) => {
    const script = begin({ peers: voters, expect: voters, candidates: voters, voters })
    const { leader } = script.bootstrap()
    script.done(put(script, leader, 9_000))
    script.run(4_000)
    const stopped = script.peers.filter((peer) => stops(peer === leader))
    for (const peer of stopped) script.leave(peer)
    const left = voters - stopped.length
    script.until('they have stopped', () => script.simulation.runs().length === left, 4_000)
    script.run(1_000)
    for (const peer of stopped) peer.start()
    const next = script.settle()
    script.check(has(script, next, path), 'the key has time left')
    script.until('the key expires', () => !has(script, next, path), 5_200)
    script.conclude()
  },
}))
