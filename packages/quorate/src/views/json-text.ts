/** The one check of what JSON can hold, for `state.json` and the recipes. */
import { types } from 'node:util'

/**
 * Like `JSON.stringify`, but throws where that would silently lose data: for `NaN`, an infinity, an
 * invalid `Date`, a `Map`, `Set`, `Promise` or `RegExp`, binary data, and an `Error` without fields.
 * An object's own `toJSON` is respected, except a `Buffer`'s.
 *
 * @throws TypeError, whose message names the field
 */
export function stringifyJson(value: unknown): string {
  const text: string | undefined = JSON.stringify(value, refuseLoss)
  if (text === undefined) throw new TypeError(`got ${typeof value}`)
  return text
}

/** These also recognise the objects of another realm, such as a Jest test's. */
const lossyTypes = Object.entries({
  Map: types.isMap,
  Set: types.isSet,
  WeakMap: types.isWeakMap,
  WeakSet: types.isWeakSet,
  Promise: types.isPromise,
  RegExp: types.isRegExp,
  ArrayBuffer: types.isAnyArrayBuffer,
  Uint8Array: types.isUint8Array,
  'binary data': ArrayBuffer.isView,
  Error: (value: unknown) => types.isNativeError(value) && Object.keys(value).length === 0,
})

/** A replacer gets `value` after its `toJSON`, so it reads the original from the parent. */
function refuseLoss(this: Record<string, unknown>, field: string, value: unknown): unknown {
  const lost = lostIn(value, () => this[field])
  if (lost === undefined) return value
  const where = field === '' ? '' : ` in the field ${JSON.stringify(field)}`
  throw new TypeError(`JSON has no ${lost}${where}`)
}

function lostIn(value: unknown, original: () => unknown): string | undefined {
  if (typeof value === 'number') return Number.isFinite(value) ? undefined : `${value}`
  if (value === null) return types.isDate(original()) ? 'invalid Date' : undefined
  if (typeof value !== 'object' || Array.isArray(value)) return undefined
  if ('type' in value && value.type === 'Buffer' && Buffer.isBuffer(original())) return 'Buffer'
  if (Object.getPrototypeOf(value) === Object.prototype) return undefined
  return lossyTypes.find(([, isOfType]) => isOfType(value))?.[0]
}
