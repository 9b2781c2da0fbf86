import assert from 'node:assert/strict'
import { majority, tally } from '../src/index.ts'

const voters = ['a', 'b', 'c', 'd', 'e']

describe('quorum', () => {
  it('two majorities of one set always share a voter', () => {
    for (let size = 1; size <= 15; size++) assert.ok(2 * majority(size) > size)
  })

  it('reports a win or loss as soon as it is decided, and never counts a non-voter', () => {
    const answers = (text: string) =>
      new Map([...text].flatMap((c, i) => (c === '_' ? [] : [[voters[i] ?? `x${i}`, c === 'y']])))
    const cases: [string, string][] = [
      ['yyy__', 'won'],
      ['yy___', 'pending'],
      ['nnn__', 'lost'],
      ['yynn_', 'pending'],
      ['yynnn', 'lost'],
      ['yy___yyyy', 'pending'],
    ]
    for (const [text, expected] of cases) {
      assert.equal(tally(answers(text) as Map<string, boolean>, voters), expected, text)
    }
  })
})
