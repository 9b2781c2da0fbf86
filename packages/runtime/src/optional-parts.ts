/**
 * Loads the large parts of the runtime that only some options need. Import their values nowhere else,
 * or every peer loads them.
 *
 * They are all loaded when the ports open, and none on first use: a deployment may replace the
 * package's files while a peer runs.
 */
import type { LanDiscovery } from './discovery/lan/lan-discovery.ts'
import type { DiscoverySources } from './discovery/options.ts'
import type { PortsOptions } from './options.ts'
import type { PubsubPort } from './pubsub/pubsub.ts'
import type { openDisk } from './storage/open-disk.ts'

/** A part is missing if its option is off. */
export interface OptionalParts {
  readonly openDisk?: typeof openDisk | undefined
  readonly PubsubPort?: typeof PubsubPort | undefined
  readonly LanDiscovery?: typeof LanDiscovery | undefined
}

export async function loadOptionalParts(
  { storage, gossip }: PortsOptions,
  { lan }: DiscoverySources,
): Promise<OptionalParts> {
  return {
    ...(storage !== undefined && (await import('./storage/open-disk.ts'))),
    ...(gossip !== false && (await import('./pubsub/pubsub.ts'))),
    ...(lan !== undefined && (await import('./discovery/lan/lan-discovery.ts'))),
  }
}
