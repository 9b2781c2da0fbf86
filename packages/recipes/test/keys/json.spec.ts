/** Every call that stores JSON refuses the values that JSON would lose, and stores the others. */
import assert from 'node:assert/strict'
import { inspect } from 'node:util'
import { runInNewContext } from 'node:vm'
import type { Peer } from '@quorate/peer'
import { jsonFormat } from '@quorate/peer/stateless'
import { config, queue, services } from '@quorate/recipes'
import { createTestCluster, type TestCluster } from '../support/test-cluster.ts'

class Tags extends Set<string> {
  toJSON(): string[] {
    return [...this]
  }
}

const refused = {
  Set: new Set(['a']),
  Map: new Map([['a', 1]]),
  'Map of another realm': runInNewContext('new Map([[1, 2]])'),
  NaN: Number.NaN,
  Infinity: Number.POSITIVE_INFINITY,
  Promise: Promise.resolve(1),
  ArrayBuffer: new ArrayBuffer(1),
  DataView: new DataView(new ArrayBuffer(1)),
  Uint8Array: Uint8Array.of(7),
  Float32Array: new Float32Array([1]),
  'invalid Date': new Date('?'),
  URLSearchParams: new URLSearchParams('a=1'),
  Headers: new Headers({ a: '1' }),
  Blob: new Blob(['a']),
  iterator: new Set(['a']).values(),
  'Map with a field': Object.assign(new Map([[1, 2]]), { name: 'a' }),
  Error: new Error('lost'),
  RegExp: /a/,
  bigint: 1n,
}

const kept = {
  Date: new Date(0),
  Buffer: Buffer.from('a'),
  class: new (class Order {
    id = 7
  })(),
  'class without fields': new (class Ping {})(),
  'object with a tag': { [Symbol.toStringTag]: 'Module', a: 1 },
  'object without a prototype': Object.create(null),
  'boxed number': Object(1),
  null: null,
  URL: new URL('https://example.com/'),
  'class with toJSON': new Tags(['a']),
  'missing field': { a: 1, b: undefined },
  'object with a method': { a: 1, run() {} },
  'Error with fields': Object.assign(new Error('no'), { code: 'ENOENT' }),
  'stored form of a Buffer': { type: 'Buffer', data: [1] },
}

describe('JSON values', () => {
  let cluster: TestCluster
  let peer: Peer

  before(async () => {
    cluster = await createTestCluster({ size: 1 })
    peer = cluster.peers[0] as Peer
  })

  after(async () => await cluster.dispose())

  const roundTrips = {
    'state.json': async (value: unknown) => {
      await peer.state.json.set('/key', value)
      return (await peer.state.json.get('/key'))?.value
    },
    'queue.json': async (value: unknown) => {
      await queue(peer, 'jobs').json.put(value)
      const item = await queue(peer, 'jobs').json.take()
      await item.done()
      return item.value
    },
    config: async (value: unknown) => {
      await using settings = await config<unknown>(peer, '/settings', { defaults: 0 })
      return await settings.update(async () => [value]).then(([stored]) => stored)
    },
    services: async (value: unknown) => {
      await using _ = await services<unknown>(peer, 'api').announce(value)
      return (await services(peer, 'api').list())[0]?.data
    },
  }

  for (const [view, roundTrip] of Object.entries(roundTrips)) {
    const code = view.endsWith('.json') ? 'ERR_QUORATE_VALUE' : 'ERR_QUORATE_OPTION'
    for (const [what, value] of Object.entries(refused)) {
      it(`${view} refuses a value of type ${what}, at any depth`, async () => {
        for (const whole of [value, { list: [value] }])
          await assert.rejects(roundTrip(whole), { code })
      })
    }

    it(`${view} names the field and its type`, async () => {
      await assert.rejects(
        roundTrip({ file: new ArrayBuffer(1) }),
        /no ArrayBuffer in the field "file"/,
      )
    })

    it(`${view} stores other values as JSON.stringify does`, async () => {
      assert.deepEqual(await roundTrip(kept), JSON.parse(JSON.stringify(kept)))
    })
  }

  it('an error of decoding does not quote the value', async () => {
    const isDiscreet = (error: unknown) =>
      /is not JSON/.test(String(error)) && !inspect(error, { depth: 8 }).includes('hunter2')
    await peer.state.text.set('/password', 'hunter2')
    await assert.rejects(peer.state.json.get('/password'), isDiscreet)
    await queue(peer, 'resets').text.put('hunter2')
    const item = await queue(peer, 'resets').json.take()
    assert.throws(() => item.value, isDiscreet)
    assert.throws(() => jsonFormat.decode('topic', Buffer.from('hunter2')), isDiscreet)
  })
})
