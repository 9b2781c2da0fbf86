/** Converts between the ACLs that clients send and see, and those that the state holds. */
import {
  type Acl,
  type AclEntry,
  type Identity,
  openAcl,
  parseIpRange,
  permits,
  rights,
} from '@quorate/replicated-state'
import { maxAclEntries } from '../limits.ts'

const anyone = { scheme: 'world', id: 'anyone' }
/** The schemes whose identities `auth` stands for. */
const authenticatedSchemes = ['digest', 'sasl', 'x509']

/** Drops doubles and expands the scheme `auth`. Returns undefined if the list is invalid or too long. */
export function storedAcl(
  given: readonly AclEntry[],
  identities: readonly Identity[],
): Acl | undefined {
  return expandedAcl(given, identities, maxAclEntries)
}

/** Like `storedAcl`, for a list of any length. */
export function expandedAcl(
  given: readonly AclEntry[],
  identities: readonly Identity[],
  maxEntries = Number.POSITIVE_INFINITY,
): Acl | undefined {
  const [first] = given
  if (first === undefined) return undefined
  if (given.length === 1 && first.rights === rights.all && isAnyone(first)) return openAcl
  const unique = new Map(given.map((entry) => [JSON.stringify(entry), entry]))
  const authenticated = identities.filter(({ scheme }) => authenticatedSchemes.includes(scheme))
  const acl: AclEntry[] = []
  for (const entry of unique.values()) {
    const ids = entry.scheme === 'auth' ? authenticated : [entry].filter(isValid)
    if (ids.length === 0 || acl.length + ids.length > maxEntries) return undefined
    for (const { scheme, id } of ids) acl.push({ rights: entry.rights, scheme, id })
  }
  return acl
}

/** Hides the hashes of passwords from a client that may not change the list. */
export function shownAcl(acl: Acl, identities: readonly Identity[]): readonly AclEntry[] {
  if (acl.length === 0) return [{ rights: rights.all, ...anyone }]
  if (permits(acl, rights.admin, identities)) return acl
  return acl.map((entry) =>
    entry.scheme === 'digest' ? { ...entry, id: `${userOf(entry)}:x` } : entry,
  )
}

/** Whether two stored lists have the same entries, in any order. */
export function isSameAcl(one: Acl, other: Acl): boolean {
  const textOf = (acl: Acl) =>
    JSON.stringify(acl.map((entry) => `${entry.rights}:${entry.scheme}:${entry.id}`).sort())
  return textOf(one) === textOf(other)
}

/** The name in a digest, or the whole id in other schemes. */
export function userOf({ scheme, id }: Identity): string {
  return scheme === 'digest' ? (id.split(':', 1)[0] as string) : id
}

function isValid(entry: Identity): boolean {
  if (entry.scheme === 'digest') return /^[^:]*:[^:]+:*$/.test(entry.id)
  // The syntax of a Kerberos principal, and the start of a distinguished name.
  if (entry.scheme === 'sasl') return /^(?:[^@]*|[^/@]*(?:\/[^/@]*)?@[^/@]*)$/.test(entry.id)
  if (entry.scheme === 'x509') return /^(?:$| *[\w.]+ *=)/.test(entry.id)
  return entry.scheme === 'ip' ? parseIpRange(entry.id) !== undefined : isAnyone(entry)
}

function isAnyone({ scheme, id }: Identity): boolean {
  return scheme === anyone.scheme && id === anyone.id
}
