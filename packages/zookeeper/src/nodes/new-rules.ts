/** Finds the writes that need the feature `zookeeper-2`, because peers of 0.2.0 lack their rules. */
import {
  type Identity,
  isSuperUser,
  maxFormerStrictSteps,
  numberedPath,
  pathProblem,
  rootPath,
} from '@quorate/replicated-state'
import type { GatewayOptions } from '../contract.ts'
import { errors } from '../wire/codes.ts'
import type { Change, Write } from '../wire/requests.ts'

interface Growing {
  readonly options: Pick<GatewayOptions, 'peer'>
  readonly growthInFlight: number
}

const newSchemes = ['sasl', 'x509']
const sequentialModes = [2, 3, 6]
/** The rest of the store is for the writes that other peers have in flight. */
const fullShare = 0.75

export function needsNewRules({ changes }: Write, identities: readonly Identity[]): boolean {
  if (identities.some(isSuperUser) || changes.length > maxFormerStrictSteps) return true
  return changes.some((change) => errorUnderOldRules(change, identities) !== undefined)
}

/** The error that a change gets while the feature cannot be enabled; undefined if it needs none. */
export function errorUnderOldRules(
  change: Change,
  identities: readonly Identity[],
): number | undefined {
  if ('acl' in change && hasNewScheme(change.acl, identities)) return errors.invalidAcl
  if (change.type === 'setData' && change.path === rootPath) return errors.badArguments
  return undefined
}

/** Whether a write of this many bytes needs the limits that the feature would bring. */
export function needsPlannedLimits({ changes }: Write, bytes: number, context: Growing): boolean {
  const { limits, settings, state } = context.options.peer.cluster
  const planned = settings.plannedLimits
  if (planned === undefined) return false
  const { tree, records } = state.replica
  const size = tree.bytes + records.bytes + context.growthInFlight + growthOf(changes.length, bytes)
  const isTight = planned.storeBytes > limits.storeBytes && size > fullShare * limits.storeBytes
  return changes.some((change) => {
    if (isTight && 'data' in change) return true
    if (change.type !== 'create') return false
    const path = fullPathOf(change)
    const fits = (maxBytes: number) => pathProblem(path, maxBytes) === undefined
    return !fits(limits.pathBytes) && fits(planned.pathBytes)
  })
}

/** The path of a change, with a number if it creates a sequential node. */
export function fullPathOf(change: Change): string {
  const isNumbered = change.type === 'create' && sequentialModes.includes(change.mode)
  return isNumbered ? numberedPath(change.path, 0) : change.path
}

/** A generous estimate of what a write adds to the size of the store. */
export function growthOf(steps: number, bytes: number): number {
  return 1_024 * steps + 2 * bytes
}

function hasNewScheme(acl: readonly Identity[], identities: readonly Identity[]): boolean {
  const isNew = ({ scheme }: Identity) => newSchemes.includes(scheme)
  return acl.some((entry) => (entry.scheme === 'auth' ? identities.some(isNew) : isNew(entry)))
}
