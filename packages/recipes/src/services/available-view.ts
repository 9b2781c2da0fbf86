/**
 * Stores instances in their peers' metadata, which gossip spreads. This works in any partition and
 * needs no majority, but two peers may see different lists.
 *
 * All services of a peer share the metadata field `services`. Setting the application's own
 * metadata leaves that field unchanged.
 */
import { randomUUID } from 'node:crypto'
import type { Json, Member, Metadata, Peer, PeerEvents } from '@quorate/peer'
import type { RecipePeer } from '../arguments.ts'
import { releasedError } from '../errors.ts'
import { recordOf } from '../keys/json.ts'
import { endOfPeer } from '../peer/end-of-peer.ts'
import type { Instance, Listing, View } from './view.ts'

export type GossipPeer = RecipePeer & Pick<Peer, 'members' | 'on' | 'off'>

const changing = [
  'member:join',
  'member:suspect',
  'member:alive',
  'member:dead',
  'member:leave',
  'member:update',
] as const satisfies readonly (keyof PeerEvents)[]

export function availableView(peer: GossipPeer, name: string): View {
  const instances = () => peer.members.list().flatMap((member) => instancesOf(member, name))
  return {
    name,
    peer,
    list: (data, signal) => list(peer, name, { data, signal }),
    sync: async ({ signal }) => signal?.throwIfAborted(),
    instances,
    instance(id) {
      const member = peer.members.get(id.slice(0, id.indexOf('/')))
      return member && instancesOf(member, name).find((instance) => instance.id === id)
    },
    changes: ({ signal }) => changes(peer, instances, signal),
    ended: (signal) => endOfPeer(peer, signal),
  }
}

/** Returns a short id, because a peer's metadata is limited to 512 bytes. */
function newId(): string {
  return randomUUID().slice(0, 8)
}

async function list(
  peer: GossipPeer,
  name: string,
  { data, signal }: { data: Json; signal: AbortSignal },
): Promise<Listing> {
  signal.throwIfAborted()
  const id = newId()
  await updateMetadata(peer, name, (own) => ({ ...own, [id]: data }))
  const end = new AbortController()
  return {
    signal: end.signal,
    get isHeld() {
      return !end.signal.aborted
    },
    async release() {
      if (end.signal.aborted) return
      end.abort(releasedError(`${name}/${id}`))
      // A peer that has stopped is no member any more, and lists nothing.
      const remove = updateMetadata(peer, name, ({ [id]: _, ...others }) => others)
      await remove.catch(() => {})
    },
  }
}

/** Reads and updates the metadata synchronously, so that concurrent changes are not lost. */
async function updateMetadata(
  { id, members }: GossipPeer,
  name: string,
  change: (own: Metadata) => Metadata,
): Promise<void> {
  const metadata = members.get(id)?.metadata ?? {}
  const services = { ...recordOf(metadata.services), [name]: change(ownOf(metadata, name)) }
  const named = Object.entries(services).filter(([, own]) => Object.keys(own ?? {}).length > 0)
  const reported = named.length === 0 ? undefined : Object.fromEntries(named)
  await members.setMetadataField('services', reported)
}

function ownOf(metadata: Metadata, name: string): Metadata {
  const services = recordOf(metadata.services) ?? {}
  return (Object.hasOwn(services, name) ? recordOf(services[name]) : undefined) ?? {}
}

function instancesOf(member: Member, name: string): Instance[] {
  if (member.status !== 'alive') return []
  const peer = { id: member.id, name: member.name }
  const own = Object.entries(ownOf(member.metadata, name))
  return own.map(([id, data]) => ({ id: `${member.id}/${id}`, peer, data }))
}

/** Ends when the peer stops. */
async function* changes(
  peer: GossipPeer,
  instances: () => Instance[],
  signal: AbortSignal | undefined,
): AsyncGenerator<Instance[], void, undefined> {
  let changed = Promise.withResolvers<void>()
  const wake = () => changed.resolve()
  const over = new AbortController()
  const signals = signal === undefined ? [over.signal] : [over.signal, signal]
  let isOver = false
  const end = endOfPeer(peer, AbortSignal.any(signals)).finally(() => {
    isOver = true
    wake()
  })
  end.catch(() => {})
  for (const event of changing) peer.on(event, wake)
  try {
    // The end wakes the loop like a change. Racing against `end` each time would leak memory.
    while (!isOver) {
      changed = Promise.withResolvers()
      yield instances()
      await changed.promise
    }
    await end
  } finally {
    for (const event of changing) peer.off(event, wake)
    over.abort()
  }
}
