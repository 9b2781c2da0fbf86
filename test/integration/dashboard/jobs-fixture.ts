/** Jobs in known states, for the tests of the dashboard and the command. */
import { once } from 'node:events'
import { setTimeout as delay } from 'node:timers/promises'
import { queue, scheduler, scheduleStatus, shardStatus, shards } from '@quorate/recipes'
import { queueStatus } from '@quorate/recipes/internal'
import { until } from '@quorate/test-support/until'
import type { Peer } from 'quorate'

/** Leaves a failed item for each id, whose value is its id, and no worker. */
export async function failItems(peer: Peer, name: string, ids: readonly string[], error: string) {
  const items = queue(peer, name).text
  const { failed } = await items.counts()
  // An attempt takes a moment, so that its duration in whole milliseconds is never 0.
  const fail = () => delay(5).then(() => Promise.reject(new Error(error)))
  const worker = items.process(fail, { attempts: 1, concurrency: 10 })
  for (const id of ids) await items.put(id, { id })
  await until(
    'the items have failed',
    async () => (await items.counts()).failed === failed + ids.length,
  )
  await worker.stop()
}

/** Starts a schedule that is not due during a test. Its first run has failed, and later ones succeed. */
export async function failOnce(peer: Peer, name: string, error: string) {
  let runs = 0
  const job = scheduler(peer, name, {
    schedule: `0 0 1 ${((new Date().getUTCMonth() + 6) % 12) + 1} *`,
    attempts: 1,
    run() {
      if (++runs === 1) throw new Error(error)
    },
  })
  await until('the schedule is known', () => scheduleStatus(peer, name).next !== undefined)
  await job.trigger()
  await until('the run has failed', () => scheduleStatus(peer, name).history.length === 1)
  return job
}

/** Resolves when the peers own equal shares. The shards run until the peers stop. */
export async function shareShards(peers: readonly Peer[], name: string, count: number) {
  for (const peer of peers) {
    shards(peer, name, { count })
      .run(({ signal }) => once(signal, 'abort'))
      .catch(() => {})
  }
  const isShared = (peer: Peer) => {
    const even = shardStatus(peer, name).members.filter(
      (one) => one.shards.length === count / peers.length,
    )
    return even.length === peers.length
  }
  await until('the shards are shared', () => peers.every(isShared))
}

/**
 * Resolves when the handler of an item with this id is far past its timeout. Its worker takes no
 * other item. Disposing ends the handler.
 */
export async function hangItem(peer: Peer, name: string, id: string): Promise<AsyncDisposable> {
  const items = queue(peer, name).text
  const hang = Promise.withResolvers<void>()
  await items.put(id, { id })
  const worker = items.process(() => hang.promise, { timeoutMs: 1, attempts: 1 })
  await until('the item is overdue', () => queueStatus(peer, name).overdue.length > 0, 40_000)
  const stopped = worker.stop()
  return {
    async [Symbol.asyncDispose]() {
      hang.resolve()
      await stopped
    },
  }
}

/**
 * Leaves the item `first` of `group` in a backoff of an hour, with an item behind it. Another delayed
 * item is due sooner, and the schedule `nightly` is not due during a test.
 */
export async function blockGroup(peer: Peer, name: string, group: string, error: string) {
  const items = queue(peer, name).text
  await items.put('one', { id: 'first', group, priority: 7 })
  await items.put('two', { group })
  await items.put('soon', { delayMs: 600_000 })
  await items.setSchedule('nightly', 'sync', { schedule: new Date('2100-01-01'), group })
  const worker = items.process(() => Promise.reject(new Error(error)), {
    backoffMs: () => 3_600_000,
  })
  await until('it is in its backoff', async () => (await items.counts()).delayed === 2)
  return worker
}
