/**
 * yamux's data frame without flags, which is all that an established stream needs to carry bytes.
 *
 * | 1 byte    | 1 byte | 2 bytes | 4 bytes | 4 bytes | any  |
 * | --------- | ------ | ------- | ------- | ------- | ---- |
 * | version 0 | type 0 | flags 0 | stream  | length  | data |
 */

export const headerBytes = 12

export function encodeData(streamId: number, data: Uint8Array): Uint8Array {
  const frame = Buffer.allocUnsafe(headerBytes + data.byteLength)
  putWord(frame, 0, 0)
  putWord(frame, 4, streamId)
  putWord(frame, 8, data.byteLength)
  frame.set(data, headerBytes)
  return frame
}

/** Returns the data if `bytes` is exactly one such frame of this stream, and is not empty. */
export function decodeData(streamId: number, bytes: Uint8Array): Uint8Array | undefined {
  const length = bytes.byteLength - headerBytes
  const isData =
    length > 0 &&
    wordAt(bytes, 0) === 0 &&
    wordAt(bytes, 4) === streamId &&
    wordAt(bytes, 8) === length
  return isData ? bytes.subarray(headerBytes) : undefined
}

function putWord(bytes: Uint8Array, offset: number, word: number): void {
  for (let i = 0; i < 4; i++) bytes[offset + i] = word >>> (24 - 8 * i)
}

function wordAt(bytes: Uint8Array, offset: number): number {
  let word = 0
  for (let at = offset; at < offset + 4; at++) word = word * 256 + (bytes[at] as number)
  return word
}
