/** Fills a server with every kind of node, and reads back what it serves. */
import assert from 'node:assert/strict'
import { integerBelow, seededRandom } from '@quorate/kernel'
import { errors, type JuteWriter, opcodes } from '@quorate/zookeeper'
import { digestOf } from 'quorate/zookeeper'
import { RawClient, type Writing } from '../support/raw-client.ts'

export const credential = 'admin:pass word:é'

type Entry = readonly [rights: number, scheme: string, id: string]
const open: Entry = [31, 'world', 'anyone']
const own: Entry = [31, 'digest', digestOf('admin', 'pass word:é')]
export const acls = { open: [open], private: [own], shared: [own, [1, 'world', 'anyone']] } as const

export function writeAcl(out: JuteWriter, acl: readonly Entry[]): JuteWriter {
  return out.list(acl, ([rights, scheme, id]) => out.int(rights).text(scheme).text(id))
}

export function create(path: string, mode = 0, acl: readonly Entry[] = acls.open): Writing {
  return (out) => writeAcl(out.text(path).text(path), acl).int(mode)
}

export async function connect(address: string): Promise<RawClient> {
  const client = await RawClient.connect(address)
  await client.auth(credential)
  return client
}

/** Pipelines random writes, so that the server takes its snapshots in the middle of them. */
export async function churn(address: string, seed: number, count: number): Promise<void> {
  const random = seededRandom(seed)
  const below = (limit: number) => integerBelow(random, limit)
  const pick = <T>(items: readonly T[]) => items[below(items.length)] as T
  const path = () => Array.from({ length: 1 + below(3) }, () => pick(['/a', '/b', '/ü'])).join('')
  const acl = () =>
    pick([...Object.values(acls), [own, [1, 'ip', `10.0.0.${below(250)}`]] as const])
  const data = () => pick([undefined, new Uint8Array(), Uint8Array.of(0, below(256), 255)])
  const steps: (() => [number, Writing])[] = [
    () => [opcodes.create, create(path(), pick([0, 0, 1]), acl())],
    () => [opcodes.create2, create(path(), 0, acl())],
    () => [opcodes.create, create(pick(['/queue/', '/locks/n']), pick([2, 3]))],
    () => [opcodes.createContainer, create(path(), 4, acl())],
    () => [opcodes.createTtl, (out) => (create(path(), 5)(out) as JuteWriter).long(86_400_000n)],
    () => [opcodes.setData, (out) => out.text(path()).buffer(data()).int(-1)],
    ...Array.from({ length: 3 }, () => (): [number, Writing] => [
      opcodes.delete,
      (out) => out.text(path()).int(-1),
    ]),
  ]
  const multi = (out: JuteWriter) => {
    for (let left = 1 + below(3); left > 0; left--) {
      const [opcode, write] = pick(steps)()
      write(out.int(opcode).bool(false).int(-1))
    }
    out.int(-1).bool(true).int(-1)
  }
  const requests: typeof steps = [
    ...steps,
    () => [opcodes.multi, multi],
    () => [opcodes.multi, multi],
    () => [opcodes.setAcl, (out) => writeAcl(out.text(path()), acl()).int(-1)],
  ]
  const sessions = await Promise.all(Array.from({ length: 10 }, () => connect(address)))
  for (const client of sessions) {
    await Promise.all([client.create('/queue'), client.create('/locks')])
    const replies = Array.from({ length: count / 10 }, () => client.call(...pick(requests)()))
    // The last session stays, with its ephemeral nodes.
    if (client !== sessions.at(-1)) replies.push(client.call(opcodes.close))
    await Promise.all(replies)
  }
  for (const client of sessions) client.socket.destroy()
}

export interface Served {
  readonly data: string | undefined
  readonly acl: readonly string[]
  readonly children: readonly string[]
  readonly stat: Record<(typeof statFields)[number], bigint>
}

const statFields = [
  ...['czxid', 'mzxid', 'ctime', 'mtime', 'version', 'cversion', 'aversion', 'owner'],
  ...['dataLength', 'numChildren', 'pzxid'],
] as const

/** All that a client can read, without `/zookeeper`. It shares no code with the import. */
export async function served(address: string): Promise<Map<string, Served>> {
  const client = await connect(address)
  const nodes = new Map<string, Served>()
  const visit = async (path: string): Promise<void> => {
    const replies = await Promise.all([
      client.read(opcodes.getData, path),
      client.call(opcodes.getAcl, (out) => out.text(path)),
      client.read(opcodes.getChildren, path),
    ])
    for (const { error } of replies) assert.equal(error, errors.ok, path)
    const [{ body }, { body: list }, { body: names }] = replies
    const bytes = body.buffer()
    const isLong = (field: string) => /zxid|time|owner/.test(field)
    const stat = statFields.map((field) => [
      field,
      isLong(field) ? body.long() : BigInt(body.int()),
    ])
    const children = names.list(() => `${path === '/' ? '' : path}/${names.text()}`).sort()
    nodes.set(path, {
      data: bytes && Buffer.from(bytes).toString('hex'),
      acl: list.list(() => `${list.int()} ${list.text()} ${list.text()}`),
      children,
      stat: Object.fromEntries(stat),
    })
    await Promise.all(children.filter((child) => child !== '/zookeeper').map(visit))
  }
  await client.call(opcodes.sync, (out) => out.text('/'))
  await visit('/')
  await client.call(opcodes.close)
  client.socket.destroy()
  return nodes
}

/** The copy must be the original after all its sessions have expired. */
export function assertCopy(copy: Map<string, Served>, original: Map<string, Served>): void {
  const lasts = (path: string) => (original.get(path)?.stat.owner ?? 0n) === 0n
  assert.deepEqual([...copy.keys()].sort(), [...original.keys()].filter(lasts).sort())
  for (const [path, found] of copy) {
    const node = original.get(path) as Served
    const children = node.children.filter(lasts)
    const gone = BigInt(node.children.length - children.length)
    const { cversion, numChildren, pzxid } = node.stat
    const counts = { cversion: cversion + gone, numChildren: numChildren - gone }
    const later = gone > 0n ? { pzxid: found.stat.pzxid > pzxid ? found.stat.pzxid : -1n } : {}
    const stat = { ...node.stat, ...counts, ...later }
    assert.deepEqual({ path, ...found }, { path, ...node, children, stat })
  }
}
