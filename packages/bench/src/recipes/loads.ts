/** The load that the benchmark puts on each recipe. */
import * as recipes from '@quorate/recipes'
import type { Peer } from 'quorate'

export interface Load {
  readonly name: string
  readonly size: number
  readonly unit: string
  /** Builds up the size. The result runs some operations, and returns how many. */
  readonly prepare: (peer: Peer, size: number) => Promise<() => Promise<number>>
}

function times<T>(count: number, call: (i: number) => Promise<T>): Promise<T[]> {
  return Promise.all(Array.from({ length: count }, (_, i) => call(i)))
}

/** A load in which all callers compete at once. */
function burst(
  name: string,
  size: number,
  call: (peer: Peer, size: number, i: number) => Promise<unknown>,
): Load {
  const prepare = async (peer: Peer, size: number) => async () =>
    (await times(size, (i) => call(peer, size, i))).length
  return { name, size, unit: 'callers', prepare }
}

/** A load that keeps its number of contenders: the first one releases, and queues again. */
function line(
  name: string,
  acquire: (peer: Peer, size: number, i: number) => Promise<AsyncDisposable>,
  keysEach = 1,
): Load {
  async function prepare(peer: Peer, size: number): Promise<() => Promise<number>> {
    const join = (i: number) => {
      const held = acquire(peer, size, i)
      // The remaining waiters are rejected when the peer stops.
      held.catch(() => {})
      return held
    }
    const contenders = Array.from({ length: size }, (_, i) => join(i))
    await contenders[0]
    while (peer.inspect().store.keys < keysEach * size) await peer.state.sync()
    let next = 0
    return async () => {
      const i = next++ % size
      await (await contenders[i])?.[Symbol.asyncDispose]()
      contenders[i] = join(i)
      return 1
    }
  }
  return { name, size: 200, unit: 'contenders', prepare }
}

function picks(name: string, strategy: recipes.PickStrategy): Load {
  async function prepare(peer: Peer, size: number): Promise<() => Promise<number>> {
    await times(size, (port) => recipes.services(peer, 'api').announce({ port }))
    return async () =>
      Array.from({ length: 10_000 }, () => recipes.services(peer, 'api').pick(strategy)).length
  }
  return { name, size: 20, unit: 'instances', prepare }
}

export const loads: readonly Load[] = [
  line('`lock`', (peer) => recipes.lock(peer, 'l').acquire()),
  line('`lock` of two names', (peer) => recipes.lock(peer, ['a', 'b']).acquire(), 2),
  line(
    '`readWriteLock`',
    (peer, _, i) => recipes.readWriteLock(peer, 'l')[i % 5 === 0 ? 'write' : 'read'].acquire(),
    2,
  ),
  line('`semaphore`, a quarter hold', (peer, size) =>
    recipes.semaphore(peer, 's', { permits: size / 4 }).acquire(),
  ),
  line('`leaderElection`', (peer) => recipes.leaderElection(peer, 'e').campaign()),
  burst('`counter`', 100, (peer) => recipes.counter(peer, 'n').add(1)),
  {
    name: '`barrier`',
    size: 100,
    unit: 'waiters',
    prepare: async (peer, size) => async () => {
      const gate = recipes.barrier(peer, 'b')
      await gate.close()
      const waiting = times(size, () => gate.wait())
      // This read resolves after those of the waiters, so all of them find the barrier closed.
      await peer.state.sync()
      await gate.open()
      return (await waiting).length
    },
  },
  burst(
    '`doubleBarrier`',
    10,
    async (peer, count) =>
      await (await recipes.doubleBarrier(peer, 'b', { count }).enter()).leave(),
  ),
  {
    name: '`config.update`',
    size: 100,
    unit: 'callers',
    async prepare(peer, size) {
      const settings = await recipes.config(peer, '/config', { defaults: 0 })
      return async () => (await times(size, () => settings.update((n) => n + 1))).length
    },
  },
  {
    name: '`queue`: put, take, done',
    size: 500,
    unit: 'items',
    async prepare(peer, size) {
      const work = recipes.queue(peer, 'q').text
      for (let i = 0; i < size; i++) await work.put('item')
      return async () => {
        await work.put('item')
        await (await work.take()).done()
        return 1
      }
    },
  },
  picks('`services.pick`', 'round-robin'),
  picks("`services.pick('nearest')`", 'nearest'),
  {
    name: '`scheduler`: one run',
    size: 10,
    unit: 'schedulers',
    // The interval grows with the size, so that both sizes have as many runs in a second.
    prepare: async (peer, size) => async () => {
      const runs = 1_000
      const { promise, resolve } = Promise.withResolvers<void>()
      let done = 0
      const run = () => ++done === runs && resolve()
      const started = Array.from({ length: size }, (_, i) =>
        recipes.scheduler(peer, `job-${i}`, { schedule: { every: 10 * size }, run }),
      )
      await promise
      await Promise.all(started.map((one) => one.stop()))
      return done
    },
  },
]
