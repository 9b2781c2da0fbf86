/** Converts lease operations to and from their wire form. Reading returns undefined if out of range. */
import type { Attachment } from '../leases/leases.ts'
import type { LeaseAction, StrictStep } from '../leases/operation.ts'
import { openAcl } from '../nodes/acl.ts'
import type { LeaseAction as WireAction, StrictStep as WireStep } from './generated/wire.js'
import { isNumber } from './ranges.ts'

/** The position in these lists is the number on the wire, so only append to them. */
const actionTypes = ['open', 'attach', 'close', 'create', 'write'] as const
const stepTypes = ['create', 'set', 'set-acl', 'delete', 'check', 'refuse', 'set-root'] as const

/** The fields have the same names on the wire, and the encoder skips those that are missing. */
export function wireLeaseAction(action: LeaseAction): WireAction {
  const kind = actionTypes.indexOf(action.type)
  if (action.type !== 'write') return { ...action, kind } as unknown as WireAction
  // V8 is slow to add a field after a spread.
  const steps = action.steps.map((step) => ({ kind: stepTypes.indexOf(step.type), ...step }))
  const { by, serial, wallMs, identities } = action
  return { kind, by, serial, wallMs, identities, steps } as unknown as WireAction
}

export function readLeaseAction(wire: WireAction): LeaseAction | undefined {
  const { secret, timeoutMs, wallMs, lease, by, serial, identities } = wire
  if (![timeoutMs, wallMs, lease, serial].every(isNumber)) return undefined
  const type = actionTypes[wire.kind]
  if (type === 'open') return { type, secret, timeoutMs, wallMs }
  if (type === 'attach') return { type, lease, secret, timeoutMs }
  if (type === undefined || by === undefined || !isAttachment(by)) return undefined
  if (type === 'close') return { type, by }
  if (type === 'create') {
    return { type, by, path: wire.path, value: wire.value, sequential: wire.sequential }
  }
  const steps = wire.steps.map(readStep)
  if (!steps.every((step) => step !== undefined)) return undefined
  return { type, by, serial, wallMs, identities, steps }
}

export function isAttachment({ epoch, lease, attachment }: Attachment): boolean {
  return isNumber(epoch) && isNumber(lease) && isNumber(attachment)
}

function readStep(wire: WireStep): StrictStep | undefined {
  const { path, value, isNull, version, ephemeral, sequential, container, ttlMs } = wire
  const acl = wire.acl.length === 0 ? openAcl : wire.acl
  const type = stepTypes[wire.kind]
  switch (type) {
    case 'create':
      if (!isNumber(ttlMs)) return undefined
      return { type, path, value, isNull, acl, ephemeral, sequential, container, ttlMs }
    case 'set':
    case 'set-root':
      return { type, path, value, isNull, version }
    case 'set-acl':
      return { type, path, acl, version }
    case 'delete':
    case 'check':
      return { type, path, version }
    case 'refuse':
      return { type }
    default:
      return undefined
  }
}
