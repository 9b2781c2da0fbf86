/** Crashes, damage and other releases. `test/zookeeper/files.real.spec.ts` reads a real server's files. */
import assert from 'node:assert/strict'
import { appendFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { integerBelow, seededRandom } from '@quorate/kernel'
import { sized } from '@quorate/kernel/test-size'
import { type JuteWriter, opcodes } from '@quorate/zookeeper'
import { readLog } from '../../src/import/files/log.ts'
import { Replay } from '../../src/import/files/replay.ts'
import { decodeTransaction } from '../../src/import/files/transaction.ts'
import { parentOf, type SourceNode } from '../../src/import/source.ts'
import { close, create, logOf, padded, read, remove, type Step, set, snapshotOf } from './files.ts'

type Nodes = ReadonlyMap<string, SourceNode>

const steps = [create('/a', 1), set('/a', 1), create('/a/b', 1), set('/a', 2)]
const log = logOf(1n, steps)
const lastRecordAt = logOf(1n, steps.slice(0, -1)).length

function after(some: readonly Step[]): Nodes {
  const replay = new Replay(undefined)
  for (const record of readLog('', logOf(1n, some)).records) replay.apply(decodeTransaction(record))
  return replay.nodes
}

const empty = snapshotOf(after([]))
const isDamaged = (message: RegExp) => ({ exitCode: 6, message })

describe("reading ZooKeeper's directory", function () {
  this.timeout(60_000)

  it('gives the exact tree from a snapshot that was taken during writes', async () => {
    for (let seed = 1; seed <= sized({ quick: 20, full: 100 }); seed++) {
      const random = seededRandom(seed)
      const below = (limit: number) => integerBelow(random, limit)
      const [history, states] = [[] as Step[], [after([])]]
      while (history.length < 40) {
        const now = states.at(-1) as Nodes
        const path = Array.from({ length: 1 + below(3) }, () => (below(2) ? '/a' : '/b')).join('')
        const [node, parent] = [now.get(path), now.get(parentOf(path))]
        if (parent === undefined) continue
        const isLeaf = !now.has(`${path}/a`) && !now.has(`${path}/b`)
        if (node === undefined) history.push(create(path, parent.sequence + 1))
        else history.push(isLeaf && below(4) > 0 ? remove(path) : set(path, node.version + 1))
        states.push(after(history))
      }
      // ZooKeeper reads each node, with the names of its children, when the walk gets there.
      const start = below(20)
      let time = start
      const walk = (path: string): [string, SourceNode][] => {
        time = Math.min(time + below(6), history.length)
        const now = states[time] as Nodes
        const children = [...now.keys()].filter((one) => one !== '/' && parentOf(one) === path)
        const node = now.get(path)
        return node === undefined ? [] : [[path, node], ...children.flatMap(walk)]
      }
      const files = { [`snapshot.${start.toString(16)}`]: snapshotOf(walk('/')) }
      const { nodes } = await read({ ...files, 'log.1': logOf(1n, history) })
      assert.deepEqual(nodes, states.at(-1), `seed ${seed}`)
    }
  })

  it('leaves out a torn last transaction with a warning, wherever it is torn', async () => {
    for (let end = lastRecordAt + 6; end < log.length; end++) {
      for (const torn of [log.subarray(0, end), padded(log.subarray(0, end))]) {
        const { nodes, warnings } = await read({ 'snapshot.0': empty, 'log.1': torn })
        assert.deepEqual(nodes, after(steps.slice(0, -1)))
        assert.match(warnings.join(), /log\.1 ends in an incomplete transaction/)
      }
    }
  })

  it('goes on after the torn log of an earlier crash, and past an empty log', async () => {
    const logs = { 'log.1': padded(log.subarray(0, -9)), 'log.4': logOf(4n, steps.slice(3)) }
    const { nodes } = await read({ 'snapshot.0': empty, ...logs, 'log.5': Buffer.alloc(0) })
    assert.deepEqual(nodes, after(steps))
  })

  it('refuses a log with any changed byte, also in a length', async () => {
    // Bytes 8 to 15 are an id that ZooKeeper does not use.
    for (const at of [...log.keys()].filter((one) => one < 8 || one > 15)) {
      const changed = padded(Buffer.from(log.with(at, (log[at] as number) ^ 0x10)))
      await assert.rejects(
        read({ 'snapshot.0': empty, 'log.1': changed }),
        isDamaged(/log\.1/),
        `${at}`,
      )
    }
  })

  it('refuses a gap, but not the step to a later epoch', async () => {
    const files = { 'snapshot.0': empty, 'log.1': log }
    for (const zxid of [6n, 0x2_0000_0002n]) {
      const later = { [`log.${zxid.toString(16)}`]: logOf(zxid, [set('/a', 3)]) }
      await assert.rejects(read({ ...files, ...later }), isDamaged(/missing: after zxid 0x4/))
    }
    const { zxid } = await read({
      ...files,
      'log.300000001': logOf(0x3_0000_0001n, [set('/a', 3)]),
    })
    assert.equal(zxid, 0x3_0000_0001n)
  })

  it("notices a whole epoch's missing log by versions, counters and parents", async () => {
    for (const step of [set('/a', 4), create('/a/d', 3), create('/c/d', 1)]) {
      const files = {
        'snapshot.0': empty,
        'log.1': log,
        'log.300000001': logOf(0x3_0000_0001n, [step]),
      }
      await assert.rejects(read(files), isDamaged(/transactions are missing/))
    }
  })

  it('refuses nodes that do not match the digest, unless told to ignore it', async () => {
    const wrong: Step = [-1, (out) => out.int(-101).int(2).long(12_345n)]
    const files = { 'snapshot.0': empty, 'log.1': logOf(1n, [...steps, wrong]) }
    await assert.rejects(read(files), isDamaged(/digest.*--ignore-digest/))
    assert.match(
      (await read(files, { ignoresDigest: true })).warnings.join(),
      /do not match the digest/,
    )
  })

  it('reads older files instead of an unfinished snapshot, but only if they reach as far', async () => {
    const whole = snapshotOf(after(steps))
    for (const [name, bytes] of [
      ['snapshot.4', whole],
      ['snapshot.4.gz', gzipSync(whole)],
    ] as const) {
      const files = { 'snapshot.0': empty, [name]: bytes.subarray(0, bytes.length / 2) }
      const { nodes, warnings } = await read({ ...files, 'log.1': log })
      assert.deepEqual([nodes, warnings.length], [after(steps), 1])
      const short = log.subarray(0, lastRecordAt)
      await assert.rejects(read({ ...files, 'log.1': short }), isDamaged(/logs end at 0x3/))
    }
  })

  it('reads nodes and transactions that are larger than the pieces in which it reads a file', async () => {
    const large = (version: number): Step => [
      opcodes.setData,
      (out) => out.text('/a').text(`${version}B`.repeat(700_000)).int(version),
    ]
    const history = [...steps, large(3), create('/a/c', 2), large(4)]
    const [snapshot, whole] = [snapshotOf(after(history.slice(0, 5))), logOf(1n, history)]
    for (const files of [{ 'snapshot.5': snapshot }, { 'snapshot.5.gz': gzipSync(snapshot) }]) {
      assert.deepEqual((await read({ ...files, 'log.1': whole })).nodes, after(history))
    }
    const torn = await read({ 'snapshot.5': snapshot, 'log.1': padded(whole.subarray(0, -9)) })
    assert.deepEqual([torn.zxid, torn.warnings.length], [6n, 1])
    const hidden = Buffer.from(whole)
    hidden.writeInt32BE(2 ** 31 - 1, log.length + 8)
    await assert.rejects(read({ 'log.1': hidden }), isDamaged(/does not match its checksum/))
  })

  it('refuses a snapshot with a wrong checksum', async () => {
    const changed = snapshotOf(after(steps))
    changed.write('v9', changed.indexOf('v2'))
    const files = { 'snapshot.0': empty, 'snapshot.4': changed, 'log.1': log }
    await assert.rejects(read(files), isDamaged(/snapshot\.4 is damaged: its checksum/))
  })

  it('needs the logs up to the last zxid of a 3.9 snapshot, with or without a digest', async () => {
    const noDigest = (out: JuteWriter) => out.long(0n).int(2).long(0n)
    for (const digest of [[], [noDigest]]) {
      const until = (zxid: bigint) => ({
        'snapshot.2': snapshotOf(after(steps), ...digest, (out) => out.long(zxid)),
        'log.1': log,
      })
      assert.deepEqual((await read(until(4n))).nodes, after(steps))
      await assert.rejects(read(until(5n)), isDamaged(/reached zxid 0x5/))
    }
  })

  it('takes a snapshot without logs only if told to, and never a fuzzy one', async () => {
    const bytes = snapshotOf(after(steps))
    await assert.rejects(read({ 'snapshot.4': bytes }), isDamaged(/--log-dir.*--snapshot-only/))
    assert.deepEqual(
      (await read({ 'snapshot.4': bytes }, { mayLackLogs: true })).nodes,
      after(steps),
    )
    await assert.rejects(read({ 'snapshot.2': bytes }, { mayLackLogs: true }), isDamaged(/missing/))
  })

  it('refuses logs without a snapshot, unless they begin with the first transaction', async () => {
    assert.deepEqual((await read({ 'log.1': log })).nodes, after(steps))
    const later = { 'log.200000001': logOf(0x2_0000_0001n, steps) }
    await assert.rejects(read(later), isDamaged(/there is no snapshot/))
  })

  it('deletes the nodes of a closed session, whether the record lists them or not', async () => {
    const listed: Step = [opcodes.close, (out) => out.int(1).text('/a/e')]
    for (const last of [close, listed]) {
      const { nodes } = await read({
        'log.1': logOf(1n, [...steps, create('/a/e', 2, true), last]),
      })
      assert.deepEqual([nodes.has('/a/e'), nodes.get('/a')?.pzxid], [false, 6n])
    }
  })

  it('refuses a transaction of an unknown type, and a directory without data', async () => {
    await assert.rejects(read({ 'log.1': logOf(1n, [[77, () => {}]]) }), isDamaged(/type 77/))
    await assert.rejects(read({ myid: Buffer.from('1') }), { exitCode: 2, message: /dataDir/ })
  })

  it('refuses the files of a server that is still writing', async () => {
    const write = (directory: string) => appendFileSync(join(directory, 'log.1'), Buffer.alloc(1))
    await assert.rejects(read({ 'log.1': log }, {}, write), {
      exitCode: 5,
      message: /stop ZooKeeper/,
    })
  })
})
