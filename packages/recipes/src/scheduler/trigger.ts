/** Asks for an extra run. */
import { type AbortOptions, QuorateError } from '@quorate/peer'
import { importOf, requestOf } from '@quorate/peer/stateless'
import { checkOptions, checkPeer, type RecipePeer } from '../arguments.ts'
import { encodeJson } from '../keys/json.ts'
import { deferWrite } from '../peer/deferred-writes.ts'
import { confirmClock, dueClockOf } from '../peer/due-clock.ts'
import { portOf } from '../queue/address.ts'
import { storeFullError } from '../queue/put/producer.ts'
import { keysOf, runContent } from './keys.ts'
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
  using _ = deferWrite(peer.state)
  const port = portOf(peer)
  const { signal } = options
  const { record: path, folder } = keysOf(name)
  await peer.state.sync({ signal })
  if (!hasScheduler && countPeers(port.get(path)) === 0) {
    const text = `cannot trigger schedule ${name}: no peer has a scheduler of that name; start one first`
    throw new QuorateError('ERR_QUORATE_NO_SCHEDULER', text, { name })
  }
  const clock = dueClockOf(peer)
  await confirmClock(clock, signal)
  await port.enable({ signal })
  const at = Math.floor(clock.now())
  if (!port.hasNewRules()) {
    // A scheduler of 0.11.0 reads this key, and an upgraded one converts it.
    const step = { type: 'set', path: `${folder}/trigger`, value: encodeJson({ at }) } as const
    return void (await port.submit(path, importOf({ steps: [step] }), { signal }))
  }
  const put = { ...runContent, value: requestOf(at), time: at, isDelayed: false }
  const puts = [{ ...put, ifExists: 'replace' } as const]
  const action = { type: 'put', puts, capacity: undefined, steps: [] } as const
  const { codes } = await port.submit(path, action, { signal })
  if (codes[0] === 'store-full') throw storeFullError({ peer, path }, 'request', 0)
}
