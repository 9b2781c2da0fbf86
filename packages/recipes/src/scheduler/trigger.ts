/** Asks for an extra run, through a key that a scheduler exchanges for an item of its queue. */
import { type AbortOptions, QuorateError } from '@quorate/peer'
import { checkOptions, checkPeer, type RecipePeer } from '../arguments.ts'
import { encodeJson } from '../keys/json.ts'
import { unlessRefused } from '../keys/outcomes.ts'
import { confirmClock, dueClockOf } from '../peer/due-clock.ts'
import { keysOf } from './keys.ts'
import { countPeers } from './status.ts'

/**
 * Asks for one extra run, after any run in progress. Resolves when
 * the request is stored. Requests that are made before that run starts share it.
 *
 * @throws QuorateError ERR_QUORATE_NO_SCHEDULER: no peer has the schedule
 */
export async function triggerSchedule(
  peer: RecipePeer,
  name: string,
  options: AbortOptions = {},
): Promise<void> {
  checkPeer(peer)
  await requestRun(peer, name, options, false)
}

/** `hasScheduler` says that the caller has one, which may not be listed yet. */
export async function requestRun(
  peer: RecipePeer,
  name: string,
  options: AbortOptions,
  hasScheduler: boolean,
): Promise<void> {
  checkOptions(options)
  const { state } = peer
  const { signal } = options
  const keys = keysOf(name)
  await state.sync({ signal })
  if (!hasScheduler && countPeers(peer, keys) === 0) {
    const text = `cannot trigger schedule ${name}: no peer has a scheduler of that name; start one first`
    throw new QuorateError('ERR_QUORATE_NO_SCHEDULER', text, { name })
  }
  const clock = dueClockOf(peer)
  await confirmClock(clock, signal)
  const value = encodeJson({ at: clock.now() })
  const create = () => state.create(keys.trigger, value, { signal })
  await unlessRefused(create, options, 'ERR_QUORATE_KEY_EXISTS')
}
