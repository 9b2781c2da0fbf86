/**
 * Raft's Figure 8 (Ongaro 2014, §3.6.2), which threatens L2 and E4. A leader is elected again and
 * replicates entries of its earlier term to a majority, without any entry of its new term. If they
 * counted as committed, the next leader, whose log ends in a later term, would overwrite committed
 * entries.
 *
 * Guards `store.log.term(index) !== term` in replicated-state/src/replication/commit.ts.
 */
import type { Message } from '../messages.ts'
import type { Scenario } from '../scenario.ts'

/** More than fit in one message, so old entries travel without the new term's first entry. */
const oldEntries = 8
const zeros = new Uint8Array(40_000).fill('0'.charCodeAt(0))

function long(value: Uint8Array): Uint8Array {
  return Uint8Array.from([...zeros, ...value])
}

function carriesOwnTerm(message: Message): boolean {
  if (message.type !== 'append') return false
  return message.entries.some(({ entry }) => entry.term === message.term)
}

export const figureEight: Scenario = {
  name: 'Figure 8: old entries on a majority are not committed by counting',
  run: (begin) => {
    const script = begin()
    const { leader: a, others } = script.bootstrap()
    const oldTerm = script.of(a).election.term
    const appends = script.hold({ when: 'append' })
    for (let i = 0; i < oldEntries; i++) {
      script.write(a, (value) => ({ type: 'set', path: '/old', value: long(value) }))
    }
    script.run(50)
    const old = script.of(a).state.log.last.index
    script.crash(a)
    script.until('another peer leads', () => script.leader() !== undefined, 2_000)
    const b = script.leader() as typeof a
    const c = others.find((peer) => peer !== b) as typeof a
    script.run(20)
    script.crash(b)
    appends.drop()
    // The first leader wins again and replicates its old entries to a majority, but no new one.
    const news = script.hold({ from: a, when: carriesOwnTerm })
    const firstOld = old - oldEntries + 1
    a.start()
    const holdsOld = () => script.of(c).state.log.term(firstOld) === oldTerm
    script.until('a majority holds old entries', holdsOld, 3_000)
    script.until('the leader knows that', () => news.count > 1, 500)
    script.run(50)
    script.check(script.of(a).state.commitIndex < firstOld, 'old entries are not counted')
    script.crash(a)
    news.drop()
    b.start()
    script.until('the later term wins', () => script.leader() === b, 3_000)
    script.check(script.of(b).state.log.term(firstOld) !== oldTerm, 'the old entries are replaced')
    a.start()
    script.conclude()
  },
}
