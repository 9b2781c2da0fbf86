/** Tells which limit a request exceeds, and which setting allows it. The import shares this rule. */
import {
  type AclEntry,
  type Identity,
  type Limits,
  maxLimits,
  maxLongPathBytes,
  maxOperationBytes,
  maxStrictSteps,
  pathLevelsAt,
  sizeOfWrite,
} from '@quorate/replicated-state'
import type { Excess } from '../contract.ts'
import { frameLimitOf, maxAclEntries } from '../limits.ts'
import { JuteWriter } from '../wire/jute.ts'
import { expandedAcl } from './acls.ts'

interface Step {
  readonly path: string
  readonly data?: Uint8Array | undefined
  readonly acl?: readonly AclEntry[]
}

type Measure = 'value' | 'frame' | 'path' | 'levels' | 'steps' | 'acl' | 'entry'
/** Of a frame that was too long to be read, only its length is known. */
export type RequestSizes = Partial<Record<Measure, number>>
type Rule = readonly [Measure, unit: string, limitOf: (at: Limits) => number, keyof Limits | null]

const rules: readonly Rule[] = [
  ['value', 'bytes in a value', (at) => at.valueBytes, 'valueBytes'],
  ['frame', 'bytes', frameLimitOf, 'valueBytes'],
  ['path', 'bytes in a path', (at) => at.pathBytes, 'pathBytes'],
  ['levels', 'levels in a path', (at) => pathLevelsAt(at.pathBytes), 'pathBytes'],
  ['steps', 'steps', () => maxStrictSteps, null],
  ['acl', 'entries in an ACL', () => maxAclEntries, null],
  ['entry', 'bytes as a log entry', () => maxOperationBytes, null],
]
const highest: Limits = { ...maxLimits, pathBytes: maxLongPathBytes }
const unread = `; that suffices unless it has a value above ${highest.valueBytes} bytes, over ${maxStrictSteps} steps, or exceeds a limit on paths or ACLs`

/** Measures a write whose frame has `frame` bytes. A sequential node's path must have its number. */
export function sizesOf(
  frame: number,
  steps: readonly Step[],
  ids: readonly Identity[],
): RequestSizes {
  const sizes = { frame, steps: steps.length, value: 0, path: 0, levels: 0, acl: 0 }
  const stored = steps.map(({ path, data, acl: given = [] }) => {
    const acl = expandedAcl(given, ids) ?? []
    const isAscii = /^[ -~]*$/.test(path)
    sizes.value = Math.max(sizes.value, data?.length ?? 0)
    sizes.path = Math.max(
      sizes.path,
      isAscii ? path.length : new JuteWriter().text(path).length - 4,
    )
    sizes.levels = Math.max(sizes.levels, path.split('/').length - 1)
    sizes.acl = Math.max(sizes.acl, acl.length)
    return { path, value: data, acl }
  })
  return { ...sizes, entry: sizeOfWrite(ids, stored) }
}

/** Undefined if the request fits. A limit that no setting lifts comes first, or the advice would not help. */
export function excessOf(sizes: RequestSizes, limits: Limits = highest): Excess | undefined {
  const broken = (at: Limits) =>
    rules.filter(([name, , limitOf]) => (sizes[name] ?? 0) > limitOf(at))
  const [fixed] = broken(highest)
  const rule = fixed ?? broken(limits)[0]
  if (rule === undefined) return undefined
  const [name, unit, limitOf, setting] = rule
  const problem = `${sizes[name]} ${unit}, and the limit is ${limitOf(limits)}`
  if (fixed !== undefined) {
    const most = setting ? ` (the highest \`${setting}\` allows ${limitOf(highest)})` : ''
    const text = `${problem}; no setting allows this size${most}, so the client must send less`
    return { kind: `fixed ${name}`, text }
  }
  const raised = new Set(broken(limits).map(([, , , each]) => each && `${each}=${highest[each]}`))
  const advice = `raise \`${setting}\` with \`quorate reconfigure --limits ${[...raised].join()}\``
  return { kind: name, text: `${problem}; ${advice}${sizes.steps === undefined ? unread : ''}` }
}
