/** One pass over a running ensemble's tree. It reads only the nodes whose Stat differs from the last pass. */
import { errors, type JuteReader, opcodes } from '@quorate/zookeeper'
import { exitCodes, Failure } from '../../failure.ts'
import { configPath } from '../server-list.ts'
import { isReserved, type Reading, readAcl, readData, type SourceNode } from '../source.ts'
import type { Reply, Session } from './session.ts'

export interface SeenNode extends SourceNode {
  readonly children: readonly string[]
}

export interface Pass {
  readonly nodes: ReadonlyMap<string, SeenNode>
  /** The server's zxid at the end of the pass. */
  readonly zxid: bigint
  /** The data of `/zookeeper/config`, if the server has that node and shows it. */
  readonly config: Uint8Array | undefined
  /** A node that differs from the last pass. */
  readonly changed: string | undefined
}

export interface Walking extends Pick<Reading, 'progress'> {
  readonly session: Session
  /** Above this node, the walk visits only its ancestors. */
  readonly root: string
  readonly last: Pass | undefined
}

type Stat = Omit<SourceNode, 'data' | 'acl'> & { readonly childCount: number }

/** With values of 1 MB, the server holds this many of them for the client. */
const nodesInFlight = 128

export async function walk(walking: Walking): Promise<Pass> {
  const { session, root, last, progress } = walking
  const nodes = new Map<string, SeenNode>()
  let changed: string | undefined
  // A follower may lag.
  bodyOf(await session.read(opcodes.sync, '/'), '/')
  const paths = ['/']
  const visit = async (path: string) => {
    const before = last?.nodes.get(path)
    const isAbove = path.length < root.length
    const node = isAbove && before ? before : await readNode(session, path, before)
    if (node !== before && !isReserved(path)) changed ??= path
    if (node === undefined) return
    nodes.set(path, node)
    for (const name of node.children) {
      const child = path === '/' ? `/${name}` : `${path}/${name}`
      if (!isAbove || `${root}/`.startsWith(`${child}/`)) paths.push(child)
    }
  }
  for (let done = 0; done < paths.length;) {
    const batch = paths.slice(done, done + nodesInFlight)
    await Promise.all(batch.map(visit))
    done += batch.length
    progress(last === undefined ? 'Reading' : 'Comparing', done, paths.length, 'nodes')
  }
  const { error, body } = await session.read(opcodes.getData, configPath)
  const config = error === errors.ok ? readData(body) : undefined
  const { zxid } = await session.read(opcodes.exists, '/')
  return { nodes, zxid, config, changed }
}

/** Returns `before` itself if the node has not changed, and undefined if the node is gone. */
async function readNode(
  session: Session,
  path: string,
  before: SeenNode | undefined,
): Promise<SeenNode | undefined> {
  // The Stat comes first, so the next pass notices a change between these requests.
  const exists = await session.read(opcodes.exists, path)
  if (isReserved(path)) return await readReserved(session, path, exists)
  const body = bodyOf(exists, path)
  if (body === undefined) return undefined
  const { childCount, ...stat } = readStat(body)
  if (before !== undefined && isSame(before, { ...stat, childCount })) return before
  // Ephemeral nodes are not copied, so they need not be readable.
  if (stat.owner !== 0n) return { ...stat, data: undefined, acl: [], children: [] }
  const requests = [
    opcodes.getData,
    opcodes.getAcl,
    ...(childCount > 0 ? [opcodes.getChildren] : []),
  ]
  const replies = await Promise.all(requests.map((opcode) => session.read(opcode, path)))
  const bodies = replies.map((reply) => bodyOf(reply, path))
  if (bodies.includes(undefined)) return undefined
  const [ofData, ofAcl, ofChildren] = bodies as [JuteReader, JuteReader, JuteReader?]
  const acl = readAcl(ofAcl)
  if (acl.some(({ scheme, id }) => scheme === 'digest' && id.endsWith(':x'))) {
    throw forbidden(`ZooKeeper hides the password hashes in the ACL of ${path}`, 'admin')
  }
  const children = ofChildren?.list(() => ofChildren.text()) ?? []
  return { ...stat, data: readData(ofData), acl, children }
}

/** Nothing below `/zookeeper` is copied. Only the names matter, to report the quotas. */
async function readReserved(session: Session, path: string, exists: Reply) {
  if (exists.error !== errors.ok) return undefined
  const { error, body } = await session.read(opcodes.getChildren, path)
  const children = error === errors.ok ? body.list(() => body.text()) : []
  return { ...readStat(exists.body), data: undefined, acl: [], children }
}

function readStat(input: JuteReader): Stat {
  const [czxid, mzxid, ctime, mtime] = [input.long(), input.long(), input.long(), input.long()]
  const [version, cversion, aversion, owner] = [input.int(), input.int(), input.int(), input.long()]
  const [, childCount, pzxid] = [input.int(), input.int(), input.long()]
  // Clients see twice the stored counter less the children, in 32 bits (`DataNode.copyStat`).
  const sequence = Math.ceil(((cversion + childCount) >>> 0) / 2)
  return { czxid, mzxid, pzxid, ctime, mtime, version, aversion, sequence, owner, childCount }
}

const counters = ['mzxid', 'pzxid', 'version', 'aversion', 'sequence'] as const

function isSame(node: SeenNode, stat: Stat): boolean {
  if (node.czxid !== stat.czxid) return false
  if (stat.owner !== 0n) return true
  return (
    node.children.length === stat.childCount && counters.every((key) => node[key] === stat[key])
  )
}

/** Returns undefined if the node is gone. */
function bodyOf({ error, body }: Reply, path: string): JuteReader | undefined {
  if (error === errors.ok) return body
  if (error === errors.noNode) return undefined
  if (error === errors.noPermission) throw forbidden(`${path} cannot be read (NoAuth)`, 'read')
  if (error === errors.authRequired) throw forbidden('the server demands authentication', 'read')
  throw new Failure(exitCodes.failed, `ZooKeeper answered a read of ${path} with error ${error}`)
}

function forbidden(problem: string, right: string): Failure {
  const remedy = `pass --auth-file with a user that has the ${right} right or with the super user, or import the data directory`
  return new Failure(exitCodes.refused, `${problem}; ${remedy}`)
}
