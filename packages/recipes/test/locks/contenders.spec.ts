import assert from 'node:assert/strict'
import type { KeyValue } from '@quorate/peer'
import * as fc from 'fast-check'
import { decodeTag, encodeTag, listContenders, tagOf } from '../../src/locks/contenders.ts'

const tag = { attempt: 'a', peer: { id: 'p', name: 'n' }, since: 5, permits: 2 }

const cursor = { cluster: 'c', epoch: 1, revision: 9 }

function localOf(values: Record<string, Uint8Array | undefined>) {
  const get = (path: string): KeyValue | undefined => {
    const value = values[path.slice('/f/'.length)]
    const key = {
      path,
      version: 1,
      revision: 4,
      owner: 1,
      isContainer: false,
      ttlMs: undefined,
      expiresAt: undefined,
    }
    return value === undefined ? undefined : { ...key, value }
  }
  return { get, children: () => ({ names: Object.keys(values).sort(), cursor }) }
}

describe('contenders in a wait queue', () => {
  const number = (n: number) => String(n).padStart(16, '0')

  it('are ordered by number across modes, and exclude other keys', () => {
    const value = encodeTag(tag)
    const local = localOf({
      [`write-${number(1)}`]: value,
      [`read-${number(2)}`]: new Uint8Array([1]),
      [`other-${number(4)}`]: value,
      'read-5': value,
      [`write-${number(10)}`]: value,
      [`read-${number(6)}`]: value,
    })
    const places = listContenders({ local, cursor }, '/f', new Set(['read', 'write']))
    assert.deepEqual(
      places.map(({ path }) => path),
      [
        `/f/write-${number(1)}`,
        `/f/read-${number(2)}`,
        `/f/read-${number(6)}`,
        `/f/write-${number(10)}`,
      ],
    )
    const [first, second] = places.map((place) => tagOf(local, place))
    assert.deepEqual(first, tag)
    assert.equal(second, undefined, 'it counts although its value was overwritten')
  })

  it('a tag is read as it was written', () => {
    assert.deepEqual(decodeTag(encodeTag(tag)), tag)
  })

  it('an invalid tag decodes as undefined, without throwing', async () => {
    for (const text of ['', 'null', '5', '[]', '{}', '{"attempt":"a","peer":null,"since":1}']) {
      assert.equal(decodeTag(new TextEncoder().encode(text)), undefined, text)
    }
    await fc.assert(
      fc.property(fc.uint8Array(), (bytes) => {
        decodeTag(bytes)
      }),
    )
    await fc.assert(
      fc.property(fc.json(), (json) => {
        assert.equal(decodeTag(new TextEncoder().encode(json)), undefined)
      }),
    )
  })
})
