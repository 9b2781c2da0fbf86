/**
 * Coordination inside your own processes, with no server to run: exactly one leader, keys that are
 * deleted when their owner is gone, and watches instead of polling.
 *
 * Quorate is for coordination. It is not a general database or a message queue.
 *
 * ```ts
 * import { createPeer } from 'quorate'
 *
 * await using peer = await createPeer({ cluster: 'orders', runAs: 'replica' })
 * await peer.ready()
 * await peer.state.set('/workers/a', new Uint8Array([1]), { ephemeral: true })
 * ```
 *
 * @packageDocumentation
 */
import './node-version.ts'

export * from '@quorate/peer'
