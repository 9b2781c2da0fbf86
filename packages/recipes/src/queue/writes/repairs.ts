/** Retries, removes and cancels items by their ids. */
import type { AbortOptions } from '@quorate/peer'
import { isBackingOff, maxQueueBatch } from '@quorate/peer/stateless'
import { checkOptions, checkPeer } from '../../arguments.ts'
import { recipePath } from '../../names/recipe-keys.ts'
import { deferWrite } from '../../peer/deferred-writes.ts'
import { dueClockOf } from '../../peer/due-clock.ts'
import type { KeyPeer } from '../../peer/key-peer.ts'
import { portOf, type QueueAddress } from '../address.ts'
import { checkId } from '../checks.ts'
import { whenNative } from '../upgrade/when-native.ts'
import { joinLine, type LineRules } from './line.ts'

/** Resolves with whether there was such an item or schedule. Concurrent calls share their writes. */
export async function changeItem(
  address: QueueAddress,
  type: 'retry' | 'remove' | 'cancel' | 'delete-schedules',
  id: string,
  options: AbortOptions,
): Promise<boolean> {
  checkId(id)
  checkOptions(options)
  const { peer, path } = address
  using _ = deferWrite(peer.state)
  const rules: LineRules<{ readonly id: string; readonly bytes: number }> = {
    actionOf(members) {
      const ids = members.map((member) => member.id)
      return type === 'retry' ? { type, ids, now: nowOf(peer) } : { type, ids }
    },
    async serve(members, signal, send) {
      await whenNative(peer, path, { signal })
      if (type === 'cancel') await portOf(peer).requireNewRules(type, { signal })
      await send(members.length)
    },
  }
  const line = { name: `${type} ${path}`, rules }
  return (await joinLine(address, line, { id, bytes: 0 }, options.signal)) === 'done'
}

/** The former rules leave a backoff as it is, which must not look like a missing item. */
export async function retryItem(
  address: QueueAddress,
  id: string,
  options: AbortOptions,
): Promise<boolean> {
  const port = portOf(address.peer)
  using _ = deferWrite(address.peer.state)
  const hadNewRules = port.hasNewRules()
  if (await changeItem(address, 'retry', id, options)) return true
  const item = port.get(address.path)?.find(id)
  if (hadNewRules || item === undefined || !isBackingOff(item)) return false
  await port.requireNewRules('retry during a backoff', options)
  return await changeItem(address, 'retry', id, options)
}

/** Runs one request to the cluster, and chooses its signal. */
type Ask = <T>(request: (options: AbortOptions) => Promise<T>) => Promise<T>

/**
 * Does what `retry` does for every item that has failed so far, oldest first, and resolves with their
 * ids. It ends even if they fail again at once. After an error, the items before it stay retried.
 * Pass `ask` in place of a signal, to limit each request instead of the whole call.
 *
 * @throws what `state.set` throws
 */
export async function retryFailedItems(
  peer: KeyPeer,
  name: string,
  options: AbortOptions = {},
  ask: Ask = (request) => request(options),
): Promise<string[]> {
  checkPeer(peer)
  checkOptions(options)
  const [port, path] = [portOf(peer), recipePath('queues', name)]
  await ask((each) => peer.state.sync(each).then(() => whenNative(peer, path, each)))
  const queue = port.get(path)
  // A put can hide a failed occurrence with its id, and a retry would end that put's backoff.
  const failed = Array.from(queue?.failed ?? [], ({ id = '' }) => id).filter(
    (id) => queue?.find(id)?.state === 'failed',
  )
  const retried: string[] = []
  for (let from = 0; from < failed.length; from += maxQueueBatch) {
    const ids = failed.slice(from, from + maxQueueBatch)
    const action = { type: 'retry', ids, now: nowOf(peer) } as const
    const { codes } = await ask((each) => port.submit(path, action, each))
    retried.push(...ids.filter((_, i) => codes[i] === 'done'))
  }
  return retried
}

function nowOf(peer: KeyPeer): number {
  return Math.floor(dueClockOf(peer).now())
}
