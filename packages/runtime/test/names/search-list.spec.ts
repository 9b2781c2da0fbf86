import assert from 'node:assert/strict'
import { candidatesOf, parseSearchList } from '../../src/names/search-list.ts'

describe('the search list', () => {
  it('comes from the last `search` or `domain` line, and the last `ndots`', () => {
    const text =
      'domain x\nsearch A.test. b.test a.test ; c\noptions ndots:2\noptions edns0 ndots:99'
    assert.deepEqual(parseSearchList(text, {}, 'h'), { domains: ['a.test', 'b.test'], ndots: 15 })
  })

  it("is the machine's domain by default", () => {
    assert.deepEqual(parseSearchList('', {}, 'h.a.test'), { domains: ['a.test'], ndots: 1 })
    assert.deepEqual(parseSearchList('', {}, 'h').domains, [])
    assert.deepEqual(parseSearchList('search .', {}, 'h.a.test').domains, [])
  })

  it('yields to LOCALDOMAIN and RES_OPTIONS', () => {
    const env = { LOCALDOMAIN: 'b.test c.test', RES_OPTIONS: 'rotate ndots:0' }
    const list = parseSearchList('search a.test\noptions ndots:5', env, 'h')
    assert.deepEqual(list, { domains: ['b.test', 'c.test'], ndots: 0 })
  })

  it('orders the full names by `ndots`, and leaves out those that are too long', () => {
    const list = { domains: ['x.test'], ndots: 2 }
    assert.deepEqual(candidatesOf('a.b', list), ['a.b.x.test', 'a.b'])
    assert.deepEqual(candidatesOf('a.b.c', list), ['a.b.c', 'a.b.c.x.test'])
    assert.deepEqual(candidatesOf('a.', list), ['a'])
    const long = `${'a.'.repeat(124)}a`
    assert.deepEqual(candidatesOf(long, list), [long])
  })
})
