/**
 * The features that this release supports. A feature names log entries or rules that an earlier
 * release would not understand. No peer may use one until it is enabled in the log, which happens
 * on first use, once every peer supports it. A feature is never disabled.
 *
 * Only append to this list, up to 32 names: peers gossip their support as one bit per position.
 */
export const features = [
  'reconfigure',
  'recipes-2',
  'zookeeper',
  'auto',
  'advance',
  'zookeeper-2',
  'queue-replace',
  'reserve',
  'safety-period',
  'set-lifetime',
] as const

export type Feature = (typeof features)[number]

export function isFeature(name: unknown): name is Feature {
  return features.includes(name as Feature)
}
