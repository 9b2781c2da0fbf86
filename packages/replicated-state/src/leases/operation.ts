/**
 * Operations on leases, and writes under a lease. They run in the session of the peer that submits
 * them.
 */
import {
  type Limits,
  maxLeaseSecretLength,
  maxLeaseTimeoutMs,
  maxOperationBytes,
  maxStrictSteps,
  maxTtlMs,
  minLeaseTimeoutMs,
} from '../limits.ts'
import { type Acl, type Identity, sizeOfIdentities } from '../nodes/acl.ts'
import type { NodeStat } from '../nodes/stat.ts'
import type { Attachment, LeaseHandle } from './leases.ts'

/** A step with ZooKeeper's rules. A `version` of -1 matches any. */
export type StrictStep =
  | {
      readonly type: 'create'
      readonly path: string
      readonly value: Uint8Array
      readonly isNull: boolean
      readonly acl: Acl
      readonly ephemeral: boolean
      readonly sequential: boolean
      readonly container: boolean
      /** 0 for none. */
      readonly ttlMs: number
    }
  | {
      /** `set-root` sets the data of `/`, which `set` refuses. */
      readonly type: 'set' | 'set-root'
      readonly path: string
      readonly value: Uint8Array
      readonly isNull: boolean
      readonly version: number
    }
  | { readonly type: 'set-acl'; readonly path: string; readonly acl: Acl; readonly version: number }
  | { readonly type: 'delete'; readonly path: string; readonly version: number }
  | { readonly type: 'check'; readonly path: string; readonly version: number }
  /** Stands for a step that the submitter found invalid, because an earlier step may fail first. */
  | { readonly type: 'refuse' }

export type LeaseAction =
  | {
      readonly type: 'open'
      readonly secret: string
      readonly timeoutMs: number
      /** The wall clock of a gateway, which begins the node records; 0 for a native lease. */
      readonly wallMs: number
    }
  | {
      readonly type: 'attach'
      readonly lease: LeaseHandle
      readonly secret: string
      /** 0 keeps the timeout. */
      readonly timeoutMs: number
    }
  | { readonly type: 'close'; readonly by: Attachment }
  /** Creates a native ephemeral key that the lease owns. */
  | {
      readonly type: 'create'
      readonly by: Attachment
      readonly path: string
      readonly value: Uint8Array
      readonly sequential: boolean
    }
  /** Applies all steps or none. */
  | {
      readonly type: 'write'
      readonly by: Attachment
      /** Counts from 1 in each attachment. A write is refused if its predecessor was lost. */
      readonly serial: number
      readonly wallMs: number
      readonly identities: readonly Identity[]
      readonly steps: readonly StrictStep[]
    }

export interface LeaseOperation {
  readonly type: 'lease'
  readonly action: LeaseAction
}

export const leaseRefusals = [
  'lease-ended',
  'lease-moved',
  'too-many-leases',
  'store-full',
  'refused',
  'bad-path',
  'bad-version',
  'no-node',
  'no-permission',
  'node-exists',
  'not-empty',
  'ephemeral-parent',
] as const

export type LeaseRefusal = (typeof leaseRefusals)[number]

export interface NodeOutcome {
  /** The node right after the step, unless the step deleted or only checked it. */
  readonly stat?: NodeStat
  /** The number of a sequential node. */
  readonly sequence?: number
}

/**
 * What a lease operation did. A refusal is an outcome with a revision too, because a gateway must
 * send it after the events of that revision.
 */
export interface LeaseOutcome {
  readonly refusal?: LeaseRefusal
  /** The index of the strict step that was refused. */
  readonly step?: number
  readonly granted?: Attachment & { readonly timeoutMs: number }
  readonly nodes?: readonly NodeOutcome[]
}

export function isLeaseTimeout(timeoutMs: number): boolean {
  const isWhole = Number.isSafeInteger(timeoutMs)
  return isWhole && timeoutMs >= minLeaseTimeoutMs && timeoutMs <= maxLeaseTimeoutMs
}

/** Describes why an action other than `create` is invalid in any state; undefined if it is valid. */
export function leaseActionProblem(action: LeaseAction, limits: Limits): string | undefined {
  if (action.type === 'write') return writeProblem(action, limits)
  if (action.type !== 'open' && action.type !== 'attach') return undefined
  if (action.secret.length > maxLeaseSecretLength) return "a lease's secret is too long"
  const keepsTimeout = action.type === 'attach' && action.timeoutMs === 0
  if (keepsTimeout || isLeaseTimeout(action.timeoutMs)) return undefined
  return `a lease's timeout must be ${minLeaseTimeoutMs} to ${maxLeaseTimeoutMs} whole milliseconds`
}

function writeProblem(action: LeaseAction & { type: 'write' }, limits: Limits): string | undefined {
  if (action.steps.length > maxStrictSteps)
    return `a write may have at most ${maxStrictSteps} steps`
  if (sizeOfAction(action) > maxOperationBytes) return 'a write is too large'
  for (const step of action.steps) {
    if ('value' in step && step.value.length > limits.valueBytes) return 'a value is too large'
    if (step.type !== 'create') continue
    const kinds = Number(step.ephemeral) + Number(step.container) + Number(step.ttlMs !== 0)
    if (kinds > 1) return 'a node can be only one of ephemeral, a container and timed'
    if (step.ttlMs > maxTtlMs) return 'a time to live is too long'
  }
  return undefined
}

/** The approximate size of an action in memory and on the wire, in bytes. */
export function sizeOfAction(action: LeaseAction): number {
  if (action.type === 'create') return action.path.length + action.value.length + 64
  return action.type === 'write' ? sizeOfWrite(action.identities, action.steps) : 128
}

type SizedStep = { type?: string; path?: string; value?: Uint8Array | undefined; acl?: Acl }

/** The size of a write action with these steps, which `maxOperationBytes` limits. */
export function sizeOfWrite(identities: readonly Identity[], steps: readonly SizedStep[]): number {
  let bytes = 32 + sizeOfIdentities(identities)
  for (const { path, value, acl } of steps) {
    bytes += 32 + (path?.length ?? 0) + (value?.length ?? 0) + (acl ? sizeOfIdentities(acl) : 0)
  }
  return bytes
}
