/**
 * A server whose requests carry `AsyncLocalStorage` stores. The first request creates the peer and
 * the last one stops it. Needs `--expose-gc`; exits with 0 if every assertion holds.
 */
import assert from 'node:assert/strict'
import { AsyncLocalStorage } from 'node:async_hooks'
import { randomUUID } from 'node:crypto'
import { setTimeout as delay } from 'node:timers/promises'
import { lock } from '@quorate/recipes'
import { createPeer, type Peer } from 'quorate'

const context = new AsyncLocalStorage<{ readonly name: string }>()
const stores: WeakRef<{ readonly name: string }>[] = []
/** For each callback, the names of the stores in which it ran. */
const seen: Record<string, Set<string | undefined>> = {}
const note = (callback: string) => () => {
  seen[callback] ??= new Set()
  seen[callback].add(context.getStore()?.name)
}

const cluster = `async-context-${randomUUID()}`
const secret = randomUUID()
const start = (seeds: string[]) =>
  createPeer({
    cluster,
    secret,
    worker: process.argv[2] === 'worker',
    listen: { host: '127.0.0.1' },
    discovery: { lan: false, seeds },
    ...(seeds.length === 0 ? { bootstrap: { expect: 1 } } : {}),
    logger: { debug: note('log'), info: note('log'), warn: note('log'), error: note('log') },
  })

let created: Peer | undefined
await request('create', async () => {
  created = await start([])
  created.on('session:open', () => context.enterWith({ name: 'entered by a listener' }))
  for (const event of ['session:open', 'member:join', 'member:update'] as const) {
    created.on(event, note(event))
  }
  await created.ready()
})
const peer = created as Peer
const other = await start([peer.address])
await other.ready()
const held = await lock(peer, 'background').acquire()
held.signal.addEventListener('abort', note('abort'))

await Promise.all(
  Array.from({ length: 20 }, (_, i) =>
    request(`work ${i}`, async () => {
      await (await lock(peer, 'shared').acquire()).release()
      await peer.state.create(`/keys/${i}`, new Uint8Array(1), { ttlMs: 20 })
      await peer.state.get(`/keys/${i}`)
    }),
  ),
)
await request('metadata', async () => await peer.members.setMetadata({ zone: 'a' }))
await request('rotate', async () => {
  const next = randomUUID()
  for (const each of [peer, other]) each.rotateSecret([secret, next])
  for (const each of [peer, other]) each.rotateSecret([next, secret])
  await other.state.set('/rotated', new Uint8Array(1))
})

const retained = () => stores.flatMap((store) => store.deref()?.name ?? [])
for (const end = performance.now() + 8_000; performance.now() < end;) {
  await delay(20)
  globalThis.gc?.()
  if (retained().length === 0) break
}
assert.deepEqual(retained(), [], 'the running peers retain no store of a finished request')

await other.stop()
await request('stop', () => peer.stop())
for (const callback of ['log', 'session:open', 'member:join', 'abort']) assert.ok(callback in seen)
for (const [callback, names] of Object.entries(seen)) {
  assert.deepEqual([...names], [undefined], `${callback} ran in the store of ${[...names]}`)
}

function request(name: string, work: () => Promise<unknown>): Promise<void> {
  const store = { name }
  stores.push(new WeakRef(store))
  const done = context.run(store, async () => {
    await work()
    assert.equal(context.getStore(), store, 'a request keeps its store across awaits')
  })
  // With async hooks, a promise retains the store in which it was created.
  return done.then(() => {})
}
