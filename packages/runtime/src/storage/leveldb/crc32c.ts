/** CRC-32C (Castagnoli), which LevelDB's files use. node:zlib has only the other polynomial. */
import library from 'crc-32/crc32c.js'

/** Returns the unsigned checksum of the bytes. Pass `before` to continue an earlier checksum. */
export function crc32c(bytes: Uint8Array, before = 0): number {
  return library.buf(bytes, before) >>> 0
}

/** LevelDB masks stored checksums, because it also checksums data that contains checksums. */
export function masked(checksum: number): number {
  return (((checksum >>> 15) | (checksum << 17)) + 0xa282ead8) >>> 0
}
