/** Makes a queue native: enables the feature `queues`. */
import { type AbortOptions, QuorateError } from '@quorate/peer'
import type { RecipePeer } from '../../arguments.ts'
import { portOf } from '../address.ts'

export function isNative(peer: RecipePeer, _path: string): boolean {
  return portOf(peer).isEnabled()
}

export async function whenNative(
  peer: RecipePeer,
  _path: string,
  { signal }: AbortOptions & { readonly waits?: boolean } = {},
): Promise<void> {
  const peers = await portOf(peer).enable({ signal })
  if (peers.length === 0) return
  const text = `queues need every peer to be upgraded; upgrade or remove ${peers.join(', ')}`
  throw new QuorateError('ERR_QUORATE_FEATURE_UNSUPPORTED', text, { feature: 'queues', peers })
}

export async function whenReadable(
  _peer: RecipePeer,
  _path: string,
  _options: AbortOptions & { readonly local?: boolean },
): Promise<void> {}
