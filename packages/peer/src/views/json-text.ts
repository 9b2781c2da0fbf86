/** The one encoder of the application's JSON values: keys, messages and the recipes. */
import { types } from 'node:util'

/**
 * Like `JSON.stringify`, but throws where that would silently lose data: for `NaN`, an infinity, an
 * invalid `Date`, a typed array, and a built-in object whose contents are not in its fields, such as
 * a `Map`, `Set`, `Promise`, `Headers`, or an `Error` without fields. An object's own `toJSON` is
 * respected, so a `Buffer` becomes `{ type: 'Buffer', data }`.
 *
 * @throws TypeError, whose message names the field
 */
export function stringifyJson(value: unknown): string {
  const replacer = isPlain(value, maxPlainDepth) ? undefined : refuseLoss
  const text: string | undefined = JSON.stringify(value, replacer)
  if (text === undefined) throw new TypeError(`got ${typeof value}`)
  return text
}

/** Also ends the search in a value that contains itself. */
const maxPlainDepth = 8

/** Whether JSON certainly loses nothing. Checking each field while encoding takes several times as long. */
function isPlain(value: unknown, depth: number): boolean {
  if (typeof value === 'number') return Number.isFinite(value)
  if (typeof value !== 'object') return typeof value === 'string' || typeof value === 'boolean'
  if (value === null) return true
  if (depth === 0) return false
  if (Array.isArray(value)) return value.every((item) => isPlain(item, depth - 1))
  if (Object.getPrototypeOf(value) !== Object.prototype) return false
  for (const field in value) if (!isPlain(value[field as never], depth - 1)) return false
  return true
}

/** A replacer gets each value after its `toJSON`, which turns an invalid date into null. */
function refuseLoss(this: Record<string, unknown>, field: string, value: unknown): unknown {
  const name = value === null && types.isDate(this[field]) ? 'invalid Date' : lostType(value)
  if (name === undefined) return value
  const where = field === '' ? '' : ` in the field ${JSON.stringify(field)}`
  throw new TypeError(`JSON has no ${name}${where}`)
}

/** Fields do not make up for the contents of these. The checks also work across realms, as in Jest. */
const containers = [
  types.isMap,
  types.isSet,
  types.isPromise,
  types.isRegExp,
  types.isArrayBufferView,
]

function lostType(value: unknown): string | undefined {
  if (typeof value === 'number') return Number.isFinite(value) ? undefined : `${value}`
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return undefined
  if (types.isBoxedPrimitive(value)) return lostType(value.valueOf())
  // Every built-in class has its own tag. An application's class has none by default.
  const tag = Object.prototype.toString.call(value).slice('[object '.length, -1)
  if (tag === 'Object') return undefined
  const isLost = Object.keys(value).length === 0 || containers.some((is) => is(value))
  return isLost ? tag : undefined
}
