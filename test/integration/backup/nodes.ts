/** Writes and reads ZooKeeper's nodes byte by byte, for the tests of backups. */
import { errors, type JuteReader, type JuteWriter, opcodes } from '@quorate/zookeeper'
import type { Peer } from 'quorate'
import { serveZooKeeper } from 'quorate/zookeeper'
import { RawClient } from '../../zookeeper/support/raw-client.ts'

export const credential = 'owner:word'

/** The gateway closes when the peer stops. */
export async function clientOf(peer: Peer, isOwner = true): Promise<RawClient> {
  const client = await RawClient.connect((await serveZooKeeper(peer, { listen: 0 })).address)
  if (isOwner) await client.auth(credential)
  // The session must outlast a slow command. A read fails only once the connection has closed.
  const beat = setInterval(() => client.read(opcodes.exists, '/').catch(() => {}), 5_000).unref()
  void client.closed.then(() => clearInterval(beat))
  return client
}

export function writeAcl(out: JuteWriter, isPrivate: boolean): JuteWriter {
  const [scheme, id] = isPrivate ? ['auth', ''] : ['world', 'anyone']
  return out.int(1).int(31).text(scheme).text(id)
}

export interface Creation {
  readonly mode?: number
  readonly data?: Uint8Array | undefined
  readonly isPrivate?: boolean
}

/** Returns the node's path, or the error code. */
export async function create(client: RawClient, path: string, creation: Creation = {}) {
  const { mode = 0, data, isPrivate = false } = creation
  const opcode =
    mode === 4 ? opcodes.createContainer : mode > 4 ? opcodes.createTtl : opcodes.create
  const { error, body } = await client.call(opcode, (out) => {
    writeAcl(out.text(path).buffer(data), isPrivate).int(mode)
    if (mode > 4) out.long(3_600_000n)
  })
  return error === errors.ok ? body.text() : error
}

export function statOf(body: JuteReader) {
  return {
    czxid: body.long(),
    mzxid: body.long(),
    ctime: body.long(),
    mtime: body.long(),
    version: body.int(),
    cversion: body.int(),
    aversion: body.int(),
    isEphemeral: body.long() !== 0n,
    length: body.int(),
    children: body.int(),
    pzxid: body.long(),
  }
}

export type Seen = ReturnType<typeof statOf> & { path: string; data: string | null; acl: string[] }

/** Everything that the owner can read at and below the path. */
export async function treeOf(client: RawClient, path = '/'): Promise<Seen[]> {
  const [{ body }, listed, guarded] = await Promise.all([
    client.read(opcodes.getData, path),
    client.read(opcodes.getChildren, path),
    client.call(opcodes.getAcl, (out) => out.text(path)),
  ])
  const data = body.buffer()?.join() ?? null
  const acl = guarded.body.list(
    () => `${guarded.body.int()} ${guarded.body.text()} ${guarded.body.text()}`,
  )
  const names = listed.body.list(() => listed.body.text()).sort()
  const below = names.map((name) => treeOf(client, `${path === '/' ? '' : path}/${name}`))
  return [{ path, data, acl, ...statOf(body) }, ...(await Promise.all(below)).flat()]
}
