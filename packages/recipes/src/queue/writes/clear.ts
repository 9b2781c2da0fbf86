/** `clear`, with and without filters. */
import type { AbortOptions } from '@quorate/peer'
import { maxQueueBatch, numbersToClear, requireRule } from '@quorate/peer/stateless'
import { checkOptions } from '../../arguments.ts'
import { deferWrite } from '../../peer/deferred-writes.ts'
import { confirmClock, dueClockOf } from '../../peer/due-clock.ts'
import { portOf, type QueueAddress } from '../address.ts'
import { checkFilter, type QueueItemState } from '../listing.ts'
import { whenNative } from '../upgrade/when-native.ts'

/** A filter that is present must have a value, so that a missing tenant does not clear all tenants. */
export interface ClearOptions extends AbortOptions {
  /** Only the items of this group. */
  readonly group?: string
  /** Only the items in this state. */
  readonly state?: QueueItemState
}

export async function clearItems(
  { peer, path }: QueueAddress,
  options: ClearOptions,
): Promise<void> {
  checkOptions(options, 'group', 'state')
  const { group, state, signal } = options
  for (const filter of ['group', 'state'] as const) {
    const isMeant = !(filter in options) || options[filter] !== undefined
    requireRule(filter, undefined, isMeant, `given a value, or left out to clear every ${filter}`)
  }
  checkFilter({ group, state })
  using _ = deferWrite(peer.state)
  const [port, clock] = [portOf(peer), dueClockOf(peer)]
  await whenNative(peer, path, { signal })
  if ((group ?? state) === undefined)
    return void (await port.submit(path, { type: 'clear' }, { signal }))
  await port.requireNewRules('clear with a filter', { signal })
  await peer.state.sync({ signal })
  if (state === 'waiting' || state === 'delayed') await confirmClock(clock, signal)
  const filter = { group, state, now: Math.floor(clock.now()) }
  const queue = port.get(path)
  // One entry for a large backlog would block every peer. Items that are put meanwhile stay.
  const all = queue === undefined ? [] : numbersToClear(queue, filter)
  for (let from = 0; from < all.length; from += maxQueueBatch) {
    const numbers = all.slice(from, from + maxQueueBatch)
    await port.submit(path, { type: 'clear-some', numbers, ...filter }, { signal })
  }
}
