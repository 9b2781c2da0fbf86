import assert from 'node:assert/strict'
import { keepPart, partCount } from '@quorate/tools/testing/parts.js'
import Mocha from 'mocha'

/** Returns the titles of a part of 28 tests in nested suites, or of all of them. */
function titlesOf(part?: number) {
  const root = new Mocha.Suite('')
  const outer = Mocha.Suite.create(root, 'a')
  for (const suite of [
    root,
    outer,
    Mocha.Suite.create(outer, 'b'),
    Mocha.Suite.create(root, 'c'),
  ]) {
    for (let i = 0; i < 7; i++) suite.addTest(new Mocha.Test(`${i}`, () => {}))
  }
  if (part !== undefined) keepPart(root, part)
  const titles = []
  root.eachTest((test) => titles.push(test.fullTitle()))
  return titles
}

describe('the parts of a file', () => {
  it('have every test exactly once, and about equally many', () => {
    const parts = Array.from({ length: partCount }, (_, i) => titlesOf(i + 1))
    assert.deepEqual(parts.flat().sort(), titlesOf().sort())
    assert.deepEqual(new Set(parts.map(({ length }) => length)), new Set([2, 3]))
  })
})
