/** Finds the writes that need the feature `zookeeper-2`, because peers of 0.2.0 lack their rules. */
import { type Identity, isSuperUser } from '@quorate/replicated-state'
import { errors } from '../wire/codes.ts'
import type { Change, Write } from '../wire/requests.ts'

const newSchemes = ['sasl', 'x509']

export function needsNewRules({ changes }: Write, identities: readonly Identity[]): boolean {
  if (identities.some(isSuperUser)) return true
  return changes.some((change) => errorUnderOldRules(change, identities) !== undefined)
}

/** The error that a change gets while the feature cannot be enabled; undefined if it needs none. */
export function errorUnderOldRules(
  change: Change,
  identities: readonly Identity[],
): number | undefined {
  if ('acl' in change && hasNewScheme(change.acl, identities)) return errors.invalidAcl
  return undefined
}

function hasNewScheme(acl: readonly Identity[], identities: readonly Identity[]): boolean {
  const isNew = ({ scheme }: Identity) => newSchemes.includes(scheme)
  return acl.some((entry) => (entry.scheme === 'auth' ? identities.some(isNew) : isNew(entry)))
}
