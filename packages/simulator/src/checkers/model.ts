/**
 * The sequential specification for S4: a directory of versioned keys, some of which belong to a
 * session. Each action carries its response, which is `undefined` if the client never received one.
 */
import type { Model } from './kv/linearizability.ts'

export type DirectoryAction =
  /** Applies all the steps, or none if one is refused. */
  | {
      readonly type: 'write'
      readonly steps: readonly DirectoryStep[]
      readonly answer: Answer | undefined
    }
  | {
      readonly type: 'get'
      readonly path: string
      readonly seen: { readonly value: string; readonly version: number } | undefined
    }
  | { readonly type: 'children'; readonly path: string; readonly names: readonly string[] }
  /**
   * Deletes the keys of an ended session, or expired keys, and the containers that this leaves
   * empty. `keys` maps paths to values.
   */
  | { readonly type: 'vanish'; readonly keys: ReadonlyMap<string, string> }

/** One step of a write. Paths are complete, including the number of a sequential key. */
export type DirectoryStep =
  | {
      readonly type: 'create'
      readonly path: string
      readonly value: string
      readonly ephemeral: boolean
      readonly container: boolean
      /** Whether the key has a time to live. */
      readonly timed: boolean
    }
  | {
      readonly type: 'set'
      readonly path: string
      readonly value: string
      readonly ifVersion: number | undefined
    }
  | {
      readonly type: 'delete'
      readonly path: string
      readonly ifVersion: number | undefined
      readonly recursive: boolean
    }
  /** The key becomes ephemeral, or else gets a time to live. */
  | {
      readonly type: 'put'
      readonly path: string
      readonly value: string
      readonly ephemeral: boolean
    }
  | {
      readonly type: 'add'
      readonly path: string
      readonly delta: string
      readonly timed?: boolean
    }
  | { readonly type: 'check'; readonly path: string; readonly ifVersion: number }

/** The response to a write. `outcome` is `ok` or the error code. */
export interface Answer {
  readonly outcome: string
  /** The key's version after each step. */
  readonly versions?: readonly (number | undefined)[]
  /** The result of each step that is an addition. */
  readonly sums?: readonly (string | undefined)[]
  /** For a transaction, the step that was refused. */
  readonly step?: number | undefined
  /** For a version mismatch, the actual version. */
  readonly actual?: number | undefined
}

interface Key {
  readonly value: string
  readonly version: number
  readonly isEphemeral: boolean
  readonly isContainer: boolean
  readonly isTimed: boolean
}

/** Immutable: a write returns a new directory. */
export type Directory = ReadonlyMap<string, Key>

export const directoryModel: Model<Directory, DirectoryAction> = {
  initial: new Map(),
  apply,
  describe: (directory) => {
    const known = descriptions.get(directory)
    if (known !== undefined) return known
    const description = describe(directory)
    descriptions.set(directory, description)
    return description
  },
}

/** A cache: reads leave a directory unchanged, so most directories are described many times. */
const descriptions = new WeakMap<Directory, string>()

function describe(directory: Directory): string {
  return [...directory]
    .map(([path, { value, version, ...is }]) => `${path}=${value},${version},${Object.values(is)}`)
    .sort()
    .join(';')
}

function apply(directory: Directory, action: DirectoryAction): Directory | undefined {
  switch (action.type) {
    case 'get': {
      const key = directory.get(action.path)
      const { seen } = action
      return key?.value === seen?.value && key?.version === seen?.version ? directory : undefined
    }
    case 'children': {
      const names = childrenOf(directory, action.path)
      return names.join() === action.names.join() ? directory : undefined
    }
    case 'vanish':
      return vanish(directory, action.keys)
    case 'write':
      return write(directory, action)
  }
}

function write(
  directory: Directory,
  { steps, answer }: Extract<DirectoryAction, { type: 'write' }>,
): Directory | undefined {
  const next = new Map(directory)
  const deleted: string[] = []
  const created = new Set<string>()
  for (const [index, step] of steps.entries()) {
    const refusal = refusalOf(next, step)
    if (refusal !== undefined) {
      const actual = next.get(step.path)?.version ?? 0
      return isTold(answer, refusal, index, actual) ? directory : undefined
    }
    const version = perform(next, step, deleted)
    if (step.type === 'create') created.add(step.path)
    if (answer?.versions !== undefined && answer.versions[index] !== version) return undefined
    const sum = step.type === 'add' ? next.get(step.path)?.value : undefined
    if (answer?.sums !== undefined && answer.sums[index] !== sum) return undefined
  }
  if (answer !== undefined && answer.outcome !== 'ok') return undefined
  dropContainers(next, deleted, created)
  return next
}

/** Whether the response matches this refusal. A missing response matches anything. */
function isTold(answer: Answer | undefined, code: string, step: number, actual: number): boolean {
  if (answer === undefined) return true
  const isStep = answer.step === undefined || answer.step === step
  const isActual = answer.actual === undefined || answer.actual === actual
  return answer.outcome === code && isStep && isActual
}

/** Applies a step, and returns the key's new version if the step wrote the key. */
function perform(
  next: Map<string, Key>,
  step: DirectoryStep,
  deleted: string[],
): number | undefined {
  const { type, path } = step
  if (type === 'check') return undefined
  if (type === 'delete') {
    const below = step.recursive ? [...next.keys()].filter((key) => key.startsWith(`${path}/`)) : []
    for (const each of [path, ...below]) {
      next.delete(each)
      deleted.push(each)
    }
    return undefined
  }
  const key = next.get(path)
  const version = (key?.version ?? 0) + 1
  if (type === 'put') {
    const { value, ephemeral } = step
    next.set(path, {
      value,
      version,
      isEphemeral: ephemeral,
      isContainer: false,
      isTimed: !ephemeral,
    })
    return version
  }
  const isEphemeral = key?.isEphemeral ?? (type === 'create' && step.ephemeral)
  const isContainer = key?.isContainer ?? (type === 'create' && step.container)
  const isTimed = key?.isTimed ?? ((type === 'create' || type === 'add') && step.timed === true)
  const value = type === 'add' ? sumOf(key?.value, step.delta) : step.value
  next.set(path, { value, version, isEphemeral, isContainer, isTimed })
  return version
}

function refusalOf(directory: Directory, step: DirectoryStep): string | undefined {
  const { type, path } = step
  const key = directory.get(path)
  if (type === 'create' && key !== undefined) return 'key-exists'
  if (type === 'put' && step.ephemeral && hasChildren(directory, path)) return 'ephemeral-parent'
  const hasBelow = type === 'delete' && step.recursive && hasChildren(directory, path)
  if (type === 'delete' && key === undefined && !hasBelow) return 'key-missing'
  if (type === 'add') {
    const refusal = refusalOfSum(key?.value, step.delta)
    if (refusal !== undefined) return refusal
  }
  const expected = 'ifVersion' in step ? step.ifVersion : undefined
  if (expected !== undefined && expected !== (key?.version ?? 0)) return 'version-mismatch'
  if (type === 'delete' || type === 'check' || key !== undefined) return undefined
  for (const [other, { isEphemeral }] of directory) {
    if (isEphemeral && path.startsWith(`${other}/`)) return 'ephemeral-parent'
  }
  const isOverChildren = type === 'create' && step.ephemeral && hasChildren(directory, path)
  return isOverChildren ? 'ephemeral-parent' : undefined
}

/** The value after an addition. A missing key counts as 0. */
export function sumOf(value: string | undefined, delta: string): string {
  return String(BigInt(value ?? 0) + BigInt(delta))
}

/** The code with which an addition to this value is refused, if it is. */
export function refusalOfSum(value: string | undefined, delta: string): string | undefined {
  const fits = (text: string) => BigInt(text) >= -(2n ** 63n) && BigInt(text) < 2n ** 63n
  if (value !== undefined && !(/^-?\d{1,19}$/.test(value) && fits(value))) return 'not-a-counter'
  return fits(sumOf(value, delta)) ? undefined : 'counter-overflow'
}

function vanish(directory: Directory, keys: ReadonlyMap<string, string>): Directory | undefined {
  const next = new Map(directory)
  const deleted: string[] = []
  for (const [path, value] of keys) {
    const key = next.get(path)
    if (key?.value !== value) return undefined
    if (!key.isEphemeral && !key.isTimed) continue
    next.delete(path)
    deleted.push(path)
  }
  dropContainers(next, deleted, new Set())
  return next.size === directory.size - keys.size ? next : undefined
}

/** Deletes containers that lost their last key, except those created by the same write. */
function dropContainers(
  next: Map<string, Key>,
  deleted: readonly string[],
  created: ReadonlySet<string>,
): void {
  for (const path of deleted) {
    for (let at = path.lastIndexOf('/'); at > 0; at = path.lastIndexOf('/', at - 1)) {
      const above = path.slice(0, at)
      if (!next.get(above)?.isContainer || created.has(above)) continue
      if (!hasChildren(next, above)) next.delete(above)
    }
  }
}

function hasChildren(directory: Directory, path: string): boolean {
  for (const other of directory.keys()) if (other.startsWith(`${path}/`)) return true
  return false
}

function childrenOf(directory: Directory, parent: string): string[] {
  const names = new Set<string>()
  for (const path of directory.keys()) {
    if (path.startsWith(`${parent}/`)) names.add(path.slice(parent.length + 1).split('/')[0] ?? '')
  }
  return [...names].sort()
}
