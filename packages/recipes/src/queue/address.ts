/** Where a queue is: its peer, and its path in the replicated state. */
import type { QueuePort } from '@quorate/peer/stateless'
import type { RecipePeer } from '../arguments.ts'
import { assert } from '../assert.ts'
import type { KeyPeer } from '../peer/key-peer.ts'

export interface QueueAddress {
  readonly peer: KeyPeer
  readonly path: string
}

export function portOf({ jobs }: Pick<RecipePeer, 'jobs'>): QueuePort {
  assert(jobs.queues !== undefined, 'the peer is from the same release as the recipes')
  return jobs.queues
}
