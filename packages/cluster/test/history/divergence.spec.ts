import assert from 'node:assert/strict'
import { divergence } from '../../src/history/divergence.ts'
import { partsWith } from '../builder.ts'

/** Whether the side of `own` stops for that of `other`. A side without a leader is asked at `z`. */
function stops(own, other) {
  const voters = Array.from({ length: own.voters }, (_, i) => `v${i}`)
  const parts = partsWith({
    id: own.leader ?? 'z',
    election: { leader: own.leader, term: own.term },
    state: { configuration: { voters } },
  })
  const terms = [{ term: other.term, id: 1, first: 1, last: 9 }]
  const history = { voters: other.leader ? other.voters : 0, terms, followers: [], recent: [] }
  let prevails: boolean | undefined
  const component = divergence(parts, true, (found) => {
    prevails = found.prevails
  })
  component.onMessage(other.leader ?? 'z', { type: 'history', result: 'contradicts', history }, 0)
  return prevails
}

describe('of two contradicting histories, exactly one side stops:', () => {
  const side = (leader, voters, term) => ({ leader, voters, term })
  for (const [title, loser, winner] of [
    ['the one without a leader', side(undefined, 5, 9), side('a', 1, 1)],
    ['the one with fewer voters', side('b', 1, 9), side('a', 3, 1)],
    ['with as many voters, the one with the lower term', side('b', 3, 4), side('a', 3, 5)],
    [
      "with the same term too, the one with the lower leader's id",
      side('a', 3, 5),
      side('b', 3, 5),
    ],
  ]) {
    it(title, () => assert.deepEqual([stops(loser, winner), stops(winner, loser)], [true, false]))
  }
})
