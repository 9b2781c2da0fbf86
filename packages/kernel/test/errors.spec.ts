import assert from 'node:assert/strict'
import { InvariantError, matchAcrossCopies, QuorateError } from '../src/errors.ts'

/** A query makes Node.js evaluate the module a second time. */
const copyUrl: string = '../src/errors.ts?copy'
const copy = (await import(copyUrl)) as typeof import('../src/errors.ts')

describe('instanceof with two copies of the error classes', () => {
  it('matches the same class of the other copy, and its subclasses', () => {
    assert.notEqual(copy.QuorateError, QuorateError)
    assert(new copy.QuorateError('ERR_QUORATE_A', 'a') instanceof QuorateError)
    assert(new copy.InvariantError('a') instanceof QuorateError)
    assert(new InvariantError('a') instanceof copy.InvariantError)
  })

  it('does not take an error for one of a subclass', () => {
    class Special extends QuorateError {}
    assert(new Special('ERR_QUORATE_A', 'a') instanceof Special)
    assert.equal(new QuorateError('ERR_QUORATE_A', 'a') instanceof Special, false)
    assert.equal(new copy.QuorateError('ERR_QUORATE_A', 'a') instanceof InvariantError, false)
  })

  it('names a minified class, and matches its errors from a copy that does not mark them', () => {
    const minified = class extends QuorateError {}
    const unmarked = class extends copy.QuorateError {}
    matchAcrossCopies(minified, 'SpecialError', 'ERR_QUORATE_A')
    assert.equal(new minified('ERR_QUORATE_A', 'a').name, 'SpecialError')
    assert(new unmarked('ERR_QUORATE_A', 'a') instanceof minified)
    assert.equal(new unmarked('ERR_QUORATE_B', 'b') instanceof minified, false)
  })

  it('matches no other value', () => {
    const values: unknown[] = [new Error('a'), { code: 'ERR_QUORATE_A' }, 'a', null, undefined]
    for (const value of values) assert.equal(value instanceof QuorateError, false)
  })
})
