/** A sequential ephemeral key that describes its creator and lasts as long as its session. */
import type { Json } from '@quorate/peer'
import type { RecipePeer, RecipeState } from '../arguments.ts'
import { eachName } from '../keys/child-names.ts'
import { encodeJson, type PeerLabel, peerLabelOf, recordIn } from '../keys/json.ts'
import { Held } from './held.ts'
import { takeTicket } from './take-ticket.ts'

/** The decoded value of an entry. */
export interface TicketEntry {
  readonly path: string
  readonly attempt: string
  readonly peer: PeerLabel
  readonly data: Json
}

/**
 * Creates `folder/kind-number` in this session or the next. A call aborted by `signal` leaves no entry.
 *
 * @throws QuorateError ERR_QUORATE_STOPPED when the peer stops, and what `state.create` throws
 */
export async function makeEntry(
  peer: RecipePeer,
  { folder, kind, data }: { folder: string; kind: string; data: Json },
  signal: AbortSignal | undefined,
): Promise<Held> {
  const value = (attempt: string) => encodeEntry(peer, attempt, data)
  const find = (_: string, attempt: string) => pathOfAttempt(peer.state.local, folder, attempt)
  for (;;) {
    const ticket = await takeTicket(peer, { folders: [folder], mode: kind, value, find }, signal)
    if (ticket !== undefined) return new Held(peer, ticket)
  }
}

export function encodeEntry(peer: RecipePeer, attempt: string, data: Json): Uint8Array {
  return encodeJson({ attempt, peer: { id: peer.id, name: peer.name }, data })
}

/** Reads all valid entries below the folder from this peer's copy, in log order. */
export function entriesIn(local: RecipeState['local'], folder: string): TicketEntry[] {
  return local.children(folder).names.flatMap((name) => entryAt(local, `${folder}/${name}`) ?? [])
}

/** Returns the newest valid entry that matches, and reads no older one. */
export function findEntry(
  local: RecipeState['local'],
  folder: string,
  matches: (entry: TicketEntry) => boolean = () => true,
): TicketEntry | undefined {
  for (const name of eachName(local, folder, { reverse: true })) {
    const entry = entryAt(local, `${folder}/${name}`)
    if (entry !== undefined && matches(entry)) return entry
  }
  return undefined
}

/** Returns undefined if the key is missing, or other code has overwritten it. */
export function entryAt(local: RecipeState['local'], path: string): TicketEntry | undefined {
  const { attempt, data, peer: label } = recordIn(local.get(path)?.value) ?? {}
  const peer = peerLabelOf(label)
  if (typeof attempt !== 'string' || peer === undefined || data === undefined) return undefined
  return { path, attempt, peer, data }
}

/** Returns the path of this attempt's entry, or undefined if this peer's copy has none. */
export function pathOfAttempt(
  local: RecipeState['local'],
  folder: string,
  attempt: string,
): string | undefined {
  return findEntry(local, folder, (entry) => entry.attempt === attempt)?.path
}
