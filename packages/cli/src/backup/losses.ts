/** Says what a restore leaves out, so that nothing is lost in silence. */
import type { Contents, SavedKey } from './contents.ts'

/** The warning for a backup without versions, which does not say whether its cluster had a gateway. */
export function oldBackupWarning(hasSafeCounters: boolean): string {
  const counters = hasSafeCounters
    ? 'sequential nodes continue with safe, higher numbers'
    : 'the numbers of sequential nodes start again, and may collide with old nodes or sort before them'
  return `this backup has only keys and values, so versions start again. If ZooKeeper's clients used its cluster: ACLs, Stat and null data are lost, any client can read the new nodes, and ${counters}`
}

/** What is lost if only the keys are written; undefined if nothing is. */
export function lossOfKeysOnly({ keys, parents }: Contents): string | undefined {
  if (parents !== undefined) {
    return "versions, ACLs, Stat, sequence counters, null data, container and TTL modes and the data of / are not restored, so ZooKeeper's sequential nodes may collide with old nodes or sort before them"
  }
  return hasLaterVersions(keys) ? 'key versions start again' : undefined
}

function hasLaterVersions(keys: readonly SavedKey[]): boolean {
  return keys.some(({ version = 1 }) => version > 1)
}
