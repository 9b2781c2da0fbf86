/** ZooKeeper's access control lists. They apply only to strict steps and to the gateway's reads. */

export interface Identity {
  readonly scheme: string
  readonly id: string
}

export interface AclEntry extends Identity {
  /** A sum of `rights`. */
  readonly rights: number
}

/** The empty list allows everything. ZooKeeper refuses empty lists, so it has no other meaning. */
export type Acl = readonly AclEntry[]

export const openAcl: Acl = []

export const rights = { read: 1, write: 2, create: 4, delete: 8, admin: 16, all: 31 } as const

/** Passes every ACL. */
export const superUser: Identity = { scheme: 'super', id: '' }

export function isSuperUser({ scheme }: Identity): boolean {
  return scheme === superUser.scheme
}

/** Whether one of the identities has one of the wanted rights. */
export function permits(acl: Acl, wanted: number, identities: readonly Identity[]): boolean {
  if (acl.length === 0 || identities.some(isSuperUser)) return true
  return acl.some(
    (entry) =>
      (entry.rights & wanted) !== 0 &&
      (entry.scheme === 'world' || identities.some((identity) => matches(entry, identity))),
  )
}

function matches(entry: Identity, { scheme, id }: Identity): boolean {
  if (entry.scheme !== scheme) return false
  if (scheme !== 'ip') return entry.id === id
  const [range, host] = [parseIpRange(entry.id), parseIpRange(id)]
  if (range === undefined || host === undefined) return false
  const size = 2 ** (32 - range.bits)
  return Math.floor(range.address / size) === Math.floor(host.address / size)
}

/** Parses `10.0.0.1` or `10.0.0.0/8`. Like ZooKeeper 3.8, it knows only IPv4. */
export function parseIpRange(text: string): { address: number; bits: number } | undefined {
  const match = /^(\d{1,3})\.(\d{1,3})\.(\d{1,3})\.(\d{1,3})(?:\/(\d{1,2}))?$/.exec(text)
  if (match === null) return undefined
  const bytes = match.slice(1, 5).map(Number)
  const bits = Number(match[5] ?? 32)
  if (bits > 32 || bytes.some((byte) => byte > 255)) return undefined
  return { address: bytes.reduce((sum, byte) => sum * 256 + byte), bits }
}

/** The approximate size of a list of identities or entries, in bytes. */
export function sizeOfIdentities(identities: readonly Identity[]): number {
  let bytes = 0
  for (const { scheme, id } of identities) bytes += 3 * (scheme.length + id.length) + 32
  return bytes
}
