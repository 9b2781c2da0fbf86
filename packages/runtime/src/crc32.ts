/** CRC-32 on every supported runtime. Node.js has had `zlib.crc32` and `getBuiltinModule` only since 22.3. */
import library from 'crc-32'

/** Loaded on first use, because a peer in memory computes no checksum. */
let zlib: Partial<typeof import('node:zlib')> | undefined

/** Returns the unsigned checksum of `data`, continued from the checksum `before`. Text counts as UTF-8. */
export function crc32(data: string | Uint8Array, before = 0): number {
  zlib ??= process.getBuiltinModule?.('node:zlib') ?? {}
  if (typeof zlib.crc32 === 'function') return zlib.crc32(data, before)
  return library.buf(typeof data === 'string' ? Buffer.from(data) : data, before) >>> 0
}
