/** Observes the sessions of another system through the nodes that they own. */
import assert from 'node:assert/strict'
import { until } from '@quorate/test-support/until'
import { errors, opcodes } from '@quorate/zookeeper'
import type { Cluster } from './cluster.ts'
import { fourLetters, RawClient } from './raw-client.ts'

export const waitMs = 90_000

export interface OwnedNode {
  readonly data: string
  readonly czxid: bigint
  /** The id of the session, or 0 for a persistent node. */
  readonly owner: bigint
}

/** Waits until the node exists and `isWanted` accepts it. `credential` is for the scheme `digest`. */
export async function untilNode(
  cluster: Cluster,
  path: string,
  { credential = '', isWanted = (_: OwnedNode): boolean => true } = {},
): Promise<OwnedNode> {
  const client = await RawClient.connect(`${cluster.addresses[await cluster.leader()]}`)
  const read = async () => {
    const { error, body } = await client.read(opcodes.getData, path)
    if (error === errors.noNode) return false
    assert.equal(error, errors.ok, path)
    const data = Buffer.from(body.buffer() ?? []).toString('latin1')
    const [czxid] = [body.long(), body.long(), body.long(), body.long()]
    const [, , , owner] = [body.int(), body.int(), body.int(), body.long()]
    const node = { data, czxid, owner }
    return isWanted(node) && node
  }
  try {
    if (credential !== '') await client.auth(credential)
    await client.call(opcodes.sync, (out) => out.text('/'))
    const node = await until(`${path} is as expected`, read, waitMs)
    await client.call(opcodes.close)
    return node
  } finally {
    client.socket.destroy()
  }
}

/** Maps each connected session that has this timeout to the index of its peer. */
async function sessionsOf(cluster: Cluster, timeoutMs: number): Promise<Map<bigint, number>> {
  const reports = await Promise.all(cluster.addresses.map((at) => fourLetters(at, 'cons')))
  const pattern = new RegExp(`sid=(0x\\w+),to=${timeoutMs},`, 'g')
  return new Map(
    reports.flatMap((report, index) =>
      Array.from(report.matchAll(pattern), ([, id]) => [BigInt(id), index] as const),
    ),
  )
}

/**
 * Kills the leader, and restarts it once any session that was not renewed has expired. If another
 * peer serves `session`, that peer is killed and restarted first, so that the session moves in every run.
 */
export async function killLeaderUnder(
  cluster: Cluster,
  session: bigint,
  timeoutMs: number,
): Promise<void> {
  const findPeer = async () => (await sessionsOf(cluster, timeoutMs)).get(session)
  const serving = await until('the session is connected', findPeer, waitMs)
  if (serving !== (await cluster.leader())) {
    const { size } = await sessionsOf(cluster, timeoutMs)
    await cluster.peers[serving]?.kill()
    await untilSessions(cluster, size, timeoutMs)
    await cluster.startPeer(serving)
  }
  const leader = await cluster.leader()
  await cluster.peers[leader]?.kill()
  await outlastSilentSession(`${cluster.addresses[await cluster.leader()]}`, timeoutMs)
  await cluster.startPeer(leader)
}

async function outlastSilentSession(address: string, timeoutMs: number): Promise<void> {
  const silent = await RawClient.connect(address, { timeoutMs })
  assert.equal((await silent.create('/silent', 1)).error, errors.ok)
  silent.socket.destroy()
  const watcher = await RawClient.connect(address)
  const isGone = async () => (await watcher.read(opcodes.exists, '/silent')).error === errors.noNode
  await until('a silent session expires', isGone, waitMs).finally(() => watcher.socket.destroy())
}

/** Waits until at least `count` sessions with this timeout are connected, and returns their ids. */
export async function untilSessions(
  cluster: Cluster,
  count: number,
  timeoutMs: number,
): Promise<Set<bigint>> {
  const find = async () => {
    const sessions = await sessionsOf(cluster, timeoutMs)
    return sessions.size >= count && new Set(sessions.keys())
  }
  return await until(`${count} sessions are connected`, find, waitMs)
}
