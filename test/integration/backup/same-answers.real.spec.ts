/** After random operations, a backup and a restore, further operations answer as on the original. */
import assert from 'node:assert/strict'
import { bootstrapPeers, stopAll, uniqueCluster } from '@quorate/test-support/peers'
import { opcodes } from '@quorate/zookeeper'
import type { Peer } from 'quorate'
import type { RawClient } from '../../zookeeper/support/raw-client.ts'
import { envOf, run, start } from '../command/run.ts'
import { clientOf, create, type Seen, treeOf, writeAcl } from './nodes.ts'

/** One cluster holds all seeds, each in its own subtree, because starting the command is slow. */
const seeds = Array.from({ length: 12 }, (_, i) => i + 1)

interface Side {
  readonly peer: Peer
  readonly owner: RawClient
  readonly stranger: RawClient
}

async function sideOf(peer: Peer): Promise<Side> {
  return { peer, owner: await clientOf(peer), stranger: await clientOf(peer, false) }
}

/** Performs one seed's operations in order, and returns their answers. */
async function operate(side: Side, seed: number, round: number): Promise<unknown[]> {
  let state = seed * 7_919 + round
  const pick = <T>(...choices: T[]): T => {
    state = (state * 48_271) % (2 ** 31 - 1)
    return choices[state % choices.length] as T
  }
  const answers: unknown[] = []
  for (let i = 0; i < 80; i++) {
    const names = Array.from({ length: pick(0, 1, 1, 2, 2, 3) }, () =>
      pick('a', 'b', 'n0000000001'),
    )
    const path = [`/${seed}`, ...names].join('/')
    const client = pick(side.owner, side.owner, side.stranger)
    const data = pick(undefined, new Uint8Array(), Uint8Array.of(i))
    const value = Uint8Array.of(i)
    const [isPrivate, version, mode] = [
      pick(true, false, false),
      pick(-1, -1, 0, 1),
      pick(0, 0, 1, 4, 5),
    ]
    const native = side.peer.state
    const errorOf = async (reply: Promise<{ error: number }>) => (await reply).error
    const operation = pick<() => Promise<unknown>>(
      () => create(client, path, { mode, data, isPrivate }),
      () => create(client, path, { mode, data, isPrivate }),
      () => create(client, `${path}/n`, { mode: pick(2, 2, 3, 6), data, isPrivate }),
      () => errorOf(client.call(opcodes.delete, (out) => out.text(path).int(version))),
      () =>
        errorOf(client.call(opcodes.setData, (out) => out.text(path).buffer(data).int(version))),
      () =>
        errorOf(
          client.call(opcodes.setAcl, (out) => writeAcl(out.text(path), isPrivate).int(version)),
        ),
      () => errorOf(client.read(opcodes.getData, path)),
      async () =>
        (await native.set(path, value, version < 0 ? {} : { ifVersion: version + 1 })).version,
      async () => (await native.create(path, value, { container: true })).path,
      () => native.delete(path).then(() => 'deleted'),
    )
    answers.push(await operation().catch(({ code }) => code ?? assert.fail('the client failed')))
  }
  return answers
}

async function keysOf({ state }: Peer): Promise<unknown[]> {
  const { entries, hasMore } = await state.entries('/', { recursive: true, limit: 10_000 })
  assert.equal(hasMore, false)
  return entries.map(({ path, value, version, isContainer, ttlMs }) => {
    return { path, value: value.join(), version, isContainer, ttlMs }
  })
}

/** Each cluster gives its own zxids and times to what happens after the backup. */
function upTo(lastZxid: bigint, nodes: Seen[]): object[] {
  const later = 'after the backup'
  return nodes.map((node) => ({
    ...node,
    ...(node.czxid > lastZxid && { czxid: later, ctime: later }),
    ...(node.mzxid > lastZxid && { mzxid: later, mtime: later }),
    ...(node.pzxid > lastZxid && { pzxid: later }),
  }))
}

describe('A restored cluster', function () {
  this.timeout(120_000)
  const peers: Peer[] = []

  after(() => stopAll(peers))

  it('answers random operations as the original does once its sessions have ended', async () => {
    for (const workers of [0, 1]) {
      peers.push(...(await bootstrapPeers(1, { cluster: uniqueCluster('same') }, workers)))
    }
    const [source, target] = peers as [Peer, Peer]
    // These keys are from before the cluster kept records.
    for (const seed of seeds) await source.state.set(`/${seed}/a/b`, Uint8Array.of(seed))
    const before = await sideOf(source)
    await Promise.all(seeds.map((seed) => operate(before, seed, 1)))
    await before.owner.call(opcodes.setData, (out) => out.text('/').text('root').int(-1))
    await create(before.owner, '/n', { mode: 2 })
    const kinds = await treeOf(before.owner)
    assert.ok(kinds.some((one) => one.isEphemeral) && kinds.some((one) => one.aversion > 0))
    const { zxid } = await before.owner.read(opcodes.exists, '/')

    const saved = await run(source, 'backup', '-')
    const restored = await start(envOf(target), ['restore', '-'], saved.bytes).done
    assert.deepEqual([restored.code, /Warning/.test(restored.stderr)], [0, false], restored.stderr)
    await Promise.all([before.owner.call(opcodes.close), before.stranger.call(opcodes.close)])

    const sides = [await sideOf(source), await sideOf(target)]
    const compare = async (look: (side: Side) => Promise<unknown>) => {
      const [original, copy] = await Promise.all(sides.map(look))
      assert.deepEqual(copy, original)
    }
    const compareContents = async () => {
      await compare(async ({ owner }) => upTo(zxid, await treeOf(owner)))
      await compare(({ peer }) => keysOf(peer))
    }
    await compareContents()
    await compare((side) => Promise.all(seeds.map((seed) => operate(side, seed, 2))))
    await compare(({ owner }) => create(owner, '/n', { mode: 2 }))
    await compareContents()
  })
})
