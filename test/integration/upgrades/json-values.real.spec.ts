/** The calls that take any JSON value store the same bytes as the real code of 0.2.0. */
import assert from 'node:assert/strict'
import * as current from '@quorate/recipes'
import { createPeer, stopAll, text, uniqueCluster } from '@quorate/test-support/peers'
import { useRelease } from '@quorate/test-support/released'
import { within } from '@quorate/test-support/until'
import type { Json, Peer } from 'quorate'

interface Side {
  readonly peer: Peer
  readonly recipes: typeof current
}

class Tags extends Set<string> {
  toJSON(): string[] {
    return [...this]
  }
}

/** JSON keeps all the data of these, though not their types. */
const values = {
  buffer: Buffer.from('abc'),
  nested: [{ empty: Buffer.alloc(0) }],
  floats: new Float32Array([0.5, 2]),
  integers: new Int16Array([-1]),
  clamped: new Uint8ClampedArray([255]),
  date: new Date(0),
  invalidDate: new Date('?'),
  url: new URL('https://example.com/'),
  tags: new Tags(['a']),
  toBuffer: { toJSON: () => Buffer.from('a').toJSON() },
  boxed: Object('text'),
  error: Object.assign(new Error('no'), { code: 'ENOENT' }),
  missing: undefined,
}

type Store = (side: Side, value: Json) => Promise<string | undefined>

const viaQueue: Store = async ({ peer, recipes }, value) => {
  await recipes.queue(peer, 'jobs').json.put(value)
  const item = await recipes.queue(peer, 'jobs').take()
  await item.done()
  return text(item.value)
}

const stores: Record<string, Store> = {
  'state.json': async ({ peer }, value) => {
    await peer.state.json.set('/key', value)
    return text((await peer.state.get('/key'))?.value)
  },
  'a transaction of state.json': async ({ peer }, value) => {
    await peer.state.json.transaction().set('/step', value).commit()
    return text((await peer.state.get('/step'))?.value)
  },
  'queue.json': viaQueue,
  config: async ({ peer, recipes }, value) => {
    await using settings = await recipes.config<Json>(peer, '/settings', { defaults: null })
    await settings.update(() => value)
    return text((await peer.state.get('/settings'))?.value)
  },
  services: async ({ peer, recipes }, value) => {
    const service = recipes.services(peer, 'api')
    await using _announcement = await service.announce(value)
    return JSON.stringify((await service.list())[0]?.data)
  },
}

describe('JSON values that 0.2.0 stored without loss', function () {
  this.timeout(60_000)
  const release = useRelease('0.2.0')
  const sides: Side[] = []

  before(async () => {
    const quorate: { createPeer: typeof createPeer } = await import(release.quorate())
    const recipes: typeof current = await import(release.recipes())
    const options = () => ({ cluster: uniqueCluster('json'), bootstrap: { expect: 1 } })
    sides.push({ peer: await quorate.createPeer(options()), recipes })
    sides.push({ peer: await createPeer(options()), recipes: current })
    await within('both are ready', Promise.all(sides.map(({ peer }) => peer.ready())), 30_000)
  })

  after(() => stopAll(sides.map(({ peer }) => peer)))

  async function assertSame(store: Store, value: unknown): Promise<void> {
    for (const side of sides) assert.equal(await store(side, value as Json), JSON.stringify(value))
  }

  for (const [name, store] of Object.entries(stores)) {
    it(`are stored as before by ${name}`, async () => {
      await assertSame(store, values)
      await assertSame(store, values.buffer)
    })
  }

  it('include a Uint8Array in queue.json', () => assertSame(viaQueue, { key: Uint8Array.of(1, 2) }))
})
