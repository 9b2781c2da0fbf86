/** Checks that the store and the disks have space, and that no restore is unfinished. */
import { describeFolders, nearlyFullShare } from '@quorate/peer/internal'
import { shownBytes } from '../../terminal/text.ts'
import type { Examination } from '../examination.ts'
import type { Finding } from '../findings.ts'

export function checkStore({ latest, largestFolders = [] }: Examination): Finding[] {
  if (latest === undefined) return [{ peers: [], reason: 'no peer has reported on the store' }]
  const { bytes, maxBytes } = latest.store
  if (bytes < nearlyFullShare * maxBytes) return []
  const contents =
    largestFolders.length === 0 ? '' : `, mostly with ${describeFolders(largestFolders)}`
  const problem = `the store is ${Math.floor((100 * bytes) / maxBytes)}% full (${shownBytes(bytes)} of ${shownBytes(maxBytes)})${contents}; at the limit, writes are refused`
  const remedy =
    'delete keys or failed queue items, or raise the limit with quorate reconfigure --limits storeBytes=BYTES'
  return [{ peers: [], problem, remedy }]
}

/** Every release gossips a full disk, so this needs no report. */
export function checkDisks({ peers }: Examination): Finding[] {
  return peers
    .filter(({ tags, report }) => tags.isFull || report?.storage === 'disk-full')
    .map(({ peer, report }) => {
      const deleted = report?.risks?.find(({ name }) => name === 'deleted-storage')
      const cause = deleted ? 'has lost its files' : 'is full or stalled'
      return {
        peers: [peer],
        problem: `the disk of ${peer.name} ${cause}, so that peer stores nothing and cannot vote`,
        remedy:
          deleted?.remedy ??
          'free at least 4 MiB more than its pending writes need, without deleting anything in its directory but old copies in set-aside; it resumes by itself',
      }
    })
}

export function checkRestore({ restore }: Examination): Finding[] {
  if (restore === 'none') return []
  if (restore === 'running')
    return [{ peers: [], reason: 'a restore is running, and has not finished yet' }]
  if (restore === undefined) {
    const reason =
      'the command could not join the cluster to read its keys; with a quorum, try a longer --timeout'
    return [{ peers: [], reason }]
  }
  const problem = 'a restore was interrupted, so keys may be missing or outdated'
  return [{ peers: [], problem, remedy: 'run the same quorate restore or quorate import again' }]
}
