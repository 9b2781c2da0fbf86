/** Undoes `zookeeper.snapshot.compression.method`, which ZooKeeper notes in the file's extension. */
import { pipeline, Readable } from 'node:stream'
import { constants, createGunzip } from 'node:zlib'
import snappy from 'snappyjs'
import { Failure } from '../../failure.ts'
import { damaged } from './damage.ts'
import { type Bytes, pieceBytes, piecesOf } from './file-bytes.ts'

/** snappy-java's stream: this mark, two version numbers, and blocks behind their 32-bit lengths. */
const snappyMark = Buffer.from('\x82SNAPPY\0', 'latin1')
const snappyHeaderBytes = 16
/** ZooKeeper writes blocks of 32 KiB. */
const maxBlockBytes = 2 ** 24

/** Yields the content in pieces. Of a file that was cut short, it yields as much as the file holds. */
export async function* decompressed(file: string, bytes: Bytes): AsyncGenerator<Uint8Array, void> {
  try {
    if (file.endsWith('.snappy')) yield* unsnap(bytes)
    else if (file.endsWith('.gz')) yield* gunzip(bytes)
    else yield* piecesOf(bytes)
  } catch (error) {
    if (error instanceof Failure) throw error
    throw damaged(`${file} cannot be decompressed (${(error as Error).message})`)
  }
}

function gunzip(bytes: Bytes): AsyncIterable<Uint8Array> {
  const stored = Readable.from(piecesOf(bytes), { objectMode: false })
  const content = createGunzip({ finishFlush: constants.Z_SYNC_FLUSH, chunkSize: pieceBytes })
  // An error also destroys `content`, whose reader then throws it.
  return pipeline(stored, content, () => {})
}

function* unsnap(bytes: Bytes): Generator<Uint8Array> {
  const mark = bytes.subarray(0, snappyMark.length)
  if (!mark.equals(snappyMark.subarray(0, mark.length))) throw new Error('incorrect header')
  for (let at = snappyHeaderBytes; at + 4 <= bytes.length;) {
    const length = bytes.subarray(at, at + 4).readUInt32BE()
    const end = at + 4 + length
    if (end > bytes.length) return
    if (length > maxBlockBytes) throw new Error('a block is too long')
    yield snappy.uncompress(bytes.subarray(at + 4, end), maxBlockBytes)
    at = end
  }
}
