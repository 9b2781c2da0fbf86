/**
 * Encodes a value as Socket.IO's default parser sees it: as JSON, after `toJSON`, with binary data.
 * Binary data follows the JSON and a zero byte. A random name marks its places, so no value can imitate one.
 */
import { Buffer } from 'node:buffer'
import { randomUUID } from 'node:crypto'
import { types } from 'node:util'

const markBytes = 36

export function encode(message: unknown): Buffer {
  if (!hasBinary(message)) return Buffer.from(JSON.stringify(message))
  const mark = randomUUID()
  const binaries: Buffer[] = []
  let end = markBytes
  const marked = (given: unknown): unknown => {
    const value = shown(given)
    if (typeof value !== 'object' || value === null) return value
    if (Array.isArray(value)) return value.map(marked)
    if (!isBinary(value))
      return Object.fromEntries(Object.entries(value).map(([key, field]) => [key, marked(field)]))
    const view = ArrayBuffer.isView(value) ? value : new Uint8Array(value)
    binaries.push(Buffer.from(view.buffer, view.byteOffset, view.byteLength))
    end += view.byteLength
    return { [mark]: [end - view.byteLength, end] }
  }
  return Buffer.concat([Buffer.from(`${JSON.stringify(marked(message))}\0${mark}`), ...binaries])
}

export function decode(bytes: Buffer): unknown {
  const jsonBytes = bytes.indexOf(0)
  if (jsonBytes < 0) return JSON.parse(bytes.toString())
  const rest = bytes.subarray(jsonBytes + 1)
  const mark = rest.toString('utf8', 0, markBytes)
  return JSON.parse(bytes.toString('utf8', 0, jsonBytes), (_, value) =>
    value?.[mark] ? Buffer.from(rest.subarray(...value[mark])) : value,
  )
}

function hasBinary(given: unknown): boolean {
  const value = shown(given)
  if (typeof value !== 'object' || value === null) return false
  if (Array.isArray(value)) return value.some(hasBinary)
  return isBinary(value) || Object.values(value).some(hasBinary)
}

function shown(value: unknown): unknown {
  const toJSON = (value as { toJSON?: unknown } | undefined)?.toJSON
  return typeof toJSON === 'function' && !isBinary(value) ? toJSON.call(value) : value
}

function isBinary(value: unknown): value is ArrayBufferView | ArrayBuffer {
  return ArrayBuffer.isView(value) || types.isArrayBuffer(value)
}
