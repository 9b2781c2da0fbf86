/**
 * Maps the name of a recipe to its key, and back.
 *
 * A name that is valid in a path is used as it is, below `/recipes/<kind>`.
 * Those names use up all paths there, so any other name is escaped below
 * `/recipes/escaped/<kind>`, where it cannot meet one of them.
 *
 * Safety: the key depends on the name alone. If it depended on `limits.pathBytes`, a change of that
 * limit would move a held lock to a new key.
 */
import { checkName } from '../arguments.ts'
import { hashedSegmentOf, nameOfSegment, segmentOf } from './escaping.ts'

const number = '0'.repeat(16)

/** For each kind, the keys below a name's path without which the recipe cannot be used at all. */
export const suffixes = {
  barriers: '',
  counters: '',
  'double-barriers': `/member-${number}`,
  elections: `/candidate-${number}`,
  locks: `/lock-${number}`,
  queues: `/taken/item-${number}/by-${number}`,
  'rate-limiters': `/ticket-${number}`,
  'read-write-locks': `/read-${number}`,
  schedules: '',
  semaphores: `/permit-${number}`,
  services: `/instance-${number}`,
  shards: `/member-${number}`,
} as const

/** The kinds that own everything below their path, so that a name must be one segment. */
const flatKinds: readonly RecipeKind[] = ['queues', 'rate-limiters', 'shards']

/** The folder of a recipe below `/recipes`. */
export type RecipeKind = keyof typeof suffixes

/** The recipe that a key belongs to. */
export interface RecipeKey {
  readonly kind: RecipeKind
  /** The name that the application passed. It may contain any character; escape it for display. */
  readonly name: string
  /** Whether the key has only the start of a very long name. */
  readonly isTruncated: boolean
}

/** The highest limits that any cluster can have. They are part of the stored format. */
const maxPathBytes = 2_048
const maxPathLevels = 32
const defaultPathBytes = 1_024

/** Returns the key or folder of the recipe with this name. */
export function recipePath(kind: RecipeKind, name: string): string {
  checkName(name)
  // A longer name is no valid path anyway, and escaping it would take seconds.
  const start = name.slice(0, maxPathBytes)
  const plain = flatKinds.includes(kind) ? start.replace(/[%/]/g, encodeURIComponent) : start
  const path = `/recipes/${kind}/${plain}`
  return isValid(longestKey(kind, path)) ? path : `/recipes/escaped/${kind}/${segmentOf(name)}`
}

export function longestKey(kind: RecipeKind, path: string): string {
  return path + suffixes[kind]
}

/** Returns a second, short path for a name whose own path needs a raised `limits.pathBytes`. */
export function shortPath(kind: RecipeKind, name: string): string | undefined {
  const isShort = Buffer.byteLength(longestKey(kind, recipePath(kind, name))) <= defaultPathBytes
  return isShort ? undefined : `/recipes/escaped/${kind}/${hashedSegmentOf(name)}`
}

function isValid(path: string): boolean {
  if (Buffer.byteLength(path) > maxPathBytes || /[\p{Control}\p{Surrogate}]/u.test(path))
    return false
  const segments = path.split('/').slice(1)
  return segments.length <= maxPathLevels && !segments.some((segment) => /^\.{0,2}$/.test(segment))
}

function parse(path: string): RecipeKey | undefined {
  const [, isEscaped, folder = '', rest = ''] =
    /^\/recipes\/(escaped\/)?([^/]+)\/(.+)$/s.exec(path) ?? []
  if (!Object.hasOwn(suffixes, folder)) return undefined
  const kind = folder as RecipeKind
  if (isEscaped || flatKinds.includes(kind))
    return { kind, ...nameOfSegment(rest.split('/')[0] ?? '') }
  const name = suffixes[kind] === '' ? rest : rest.replace(/\/[a-z]+-\d{16}$/, '')
  return { kind, name, isTruncated: false }
}

/** Converts between the names of recipes and their keys, for tools that inspect the store. */
export const recipeKeys: {
  /** Returns the key or folder of the recipe with this name. */
  readonly pathOf: (kind: RecipeKind, name: string) => string
  /** Takes such a path or a key below it. Returns undefined if it belongs to no recipe. */
  readonly parse: (path: string) => RecipeKey | undefined
} = { pathOf: recipePath, parse }
