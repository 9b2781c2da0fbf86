/** Validates the arguments of operations, reads and watches before anything is sent. */
import { QuorateError, SlabAllocator } from '@quorate/kernel'
import { type Cursor, isTtl, type Limits, maxTtlMs, pathProblem } from '@quorate/replicated-state'
import { isWhole, requireBoolean, requireFields, requireRule } from './rules.ts'

export interface AbortOptions {
  /** Cancels the call when it aborts. For a deadline, pass `AbortSignal.timeout(ms)`. */
  readonly signal?: AbortSignal | undefined
}

/** The options whose values `checkOptions` validates. It takes the `fields` that one call allows. */
export interface OperationOptions extends AbortOptions {
  readonly ephemeral?: boolean | undefined
  readonly sequential?: boolean | undefined
  readonly container?: boolean | undefined
  readonly ttlMs?: number | undefined
  readonly ifVersion?: number | undefined
  readonly ifRevision?: number | undefined
  readonly recursive?: boolean | undefined
  readonly force?: boolean | undefined
  readonly from?: Cursor | 'now' | 'snapshot' | undefined
  readonly reverse?: boolean | undefined
}

const flags = ['ephemeral', 'sequential', 'container', 'recursive', 'force', 'reverse'] as const
const conditions = ['ifVersion', 'ifRevision'] as const

/** The default for omitted options. It skips validation. */
export const noOptions = Object.freeze({})

export function checkOptions(options: OperationOptions, ...fields: readonly string[]): void {
  if (options === noOptions) return
  // A bare signal has no own fields, so it would be silently ignored.
  const isBare = options instanceof AbortSignal
  requireRule('options', options, !isBare, '{ signal }, not the signal itself')
  requireFields(undefined, options, [...fields, 'signal'])
  const { signal, from } = options
  const isSignal = signal === undefined || signal instanceof AbortSignal
  requireRule('signal', signal, isSignal, 'an AbortSignal')
  for (const flag of flags) if (options[flag] !== undefined) requireBoolean(flag, options[flag])
  const { ephemeral, container, ttlMs } = options
  requireRule('container', container, !(container && ephemeral), 'false for an ephemeral key')
  requireRule('ttlMs', ttlMs, ttlMs === undefined || isTtl(ttlMs), ttlRule)
  const hasOneEnd = ttlMs === undefined || !(ephemeral || container)
  requireRule('ttlMs', ttlMs, hasOneEnd, 'left out for an ephemeral key or a container')
  // Undefined does not mean "omitted" here. `key?.version` yields it for a missing key, and an
  // unconditional write would overwrite a key created in the meantime.
  for (const field of conditions) {
    const isValid = !(field in options) || isWhole(options[field], 0, Number.MAX_SAFE_INTEGER)
    requireRule(field, options[field], isValid, 'a whole number from 0 (use 0 for a missing key)')
  }
  const isStart = from === undefined || from === 'now' || from === 'snapshot' || isCursor(from)
  requireRule('from', from, isStart, "'now', 'snapshot' or a cursor { cluster, epoch, revision }")
}

const ttlRule = `a whole number of milliseconds from 1 to ${maxTtlMs}`

/**
 * Validates a path. `mayBeRoot` allows `/`, which is not a key but can be listed and watched. If
 * `path` is only a prefix, `complete` returns the full path.
 */
export function checkedPath(
  path: string,
  { pathBytes }: Limits,
  mayBeRoot = false,
  complete?: (prefix: string) => string,
): string {
  if (mayBeRoot && path === '/') return path
  const isText = typeof path === 'string'
  const rule = isText ? pathProblem(complete?.(path) ?? path, pathBytes) : 'a path must be a string'
  if (rule === undefined) return path
  throw new QuorateError('ERR_QUORATE_PATH', `path ${shown(path)}: ${rule}`, { path, rule })
}

/** Values share buffers, because values written at the same time are also released together. */
const values = new SlabAllocator(16_384)

export function checkedValue(path: string, value: Uint8Array, limits: Limits): Uint8Array {
  if (!(value instanceof Uint8Array)) {
    const view = typeof value === 'string' ? 'state.text for a string' : 'state.json for other data'
    const text = `the value of ${path} must be a Uint8Array; use ${view}`
    throw new QuorateError('ERR_QUORATE_VALUE', text, { path })
  }
  const { buffer } = value
  if (buffer instanceof ArrayBuffer && buffer.detached) {
    const text = `the value of ${path} is detached: its buffer was transferred`
    throw new QuorateError('ERR_QUORATE_VALUE', text, { path })
  }
  const limit = limits.valueBytes
  if (value.length > limit) {
    const text = `the value of ${path} has ${value.length} bytes, the limit is ${limit}`
    const data = { path, size: value.length, limit }
    throw new QuorateError('ERR_QUORATE_VALUE_SIZE', text, data)
  }
  // The application may reuse its buffer before the bytes are sent.
  return values.copy(value)
}

/** Formats any value for an error message without throwing. Truncates long strings. */
function shown(path: unknown): string {
  if (typeof path === 'string') {
    return JSON.stringify(path.length <= 200 ? path : `${path.slice(0, 200)}…`)
  }
  if (typeof path === 'function') return 'a function'
  return typeof path === 'object' && path !== null ? 'an object' : String(path)
}

function isCursor(from: unknown): boolean {
  if (typeof from !== 'object' || from === null) return false
  const { cluster, epoch, revision } = from as Partial<Cursor>
  if (typeof cluster !== 'string') return false
  return isWhole(epoch, 0, Number.MAX_SAFE_INTEGER) && isWhole(revision, 0, Number.MAX_SAFE_INTEGER)
}
