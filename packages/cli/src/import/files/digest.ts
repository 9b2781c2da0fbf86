/**
 * The digest of a whole tree, which ZooKeeper 3.6 and later record in each transaction and snapshot
 * (`DigestCalculator`). It is the sum of a CRC-32 for each node, and covers everything but the ACLs.
 */
import { crc32 } from 'node:zlib'
import type { JuteReader } from '@quorate/zookeeper'
import type { SourceNode } from '../source.ts'

export interface Digest {
  readonly version: number
  readonly value: bigint
}

const knownVersion = 2

/** ZooKeeper encodes paths in the JVM's default charset, which writes `?` for what it lacks. */
const charsets: readonly ((path: string) => Uint8Array)[] = [
  (path) => Buffer.from(path),
  (path) => Buffer.from(path.replace(/[^ -~]/gu, '?')),
  (path) => Buffer.from(path.replace(/[^ -ÿ]/gu, '?'), 'latin1'),
]

export function readDigest(input: JuteReader): Digest {
  return { version: input.int(), value: input.long() }
}

/** Returns undefined if the digest is of a kind that cannot be computed here. */
export function matchesDigest(
  nodes: ReadonlyMap<string, SourceNode>,
  { version, value }: Digest,
): boolean | undefined {
  if (version !== knownVersion) return undefined
  return charsets.some((encode) => digestOf(nodes, encode) === value)
}

function digestOf(
  nodes: ReadonlyMap<string, SourceNode>,
  encode: (path: string) => Uint8Array,
): bigint {
  const stat = Buffer.alloc(60)
  let sum = 0n
  for (const [path, node] of nodes) {
    if (path.startsWith('/zookeeper/')) continue
    const { czxid, mzxid, pzxid, ctime, mtime, version, sequence, aversion, owner, data } = node
    let at = 0
    for (const long of [czxid, mzxid, pzxid, ctime, mtime]) at = stat.writeBigInt64BE(long, at)
    for (const int of [version, sequence, aversion]) at = stat.writeInt32BE(int, at)
    stat.writeBigInt64BE(owner, at)
    const ofPath = path === '/' ? 0 : crc32(encode(path))
    // Given no bytes, `crc32` may return 0 instead of the value so far.
    sum += BigInt(crc32(stat, data?.length ? crc32(data, ofPath) : ofPath))
  }
  return sum
}
