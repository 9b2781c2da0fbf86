/** No request or pipeline makes one turn long. The tests count a turn's work, and never its time. */
import assert from 'node:assert/strict'
import { errors, eventXid, JuteReader, opcodes } from '../src/index.ts'
import { Bench, create, frameOf, type Socket, type Writing } from './support/bench.ts'

const nodes = 20_000
const names = Array.from({ length: nodes }, (_, i) => `/big/node-${100_000 + i}`)
/** What the budgets of one turn pay for, with a margin. */
const most = { bytes: 600_000, lookups: 16_384 }

const read =
  (path: string, watch = false): Writing =>
  (out) =>
    out.text(path).bool(watch)

function steps(opcode: number, all: readonly Writing[]): Writing {
  return (out) => {
    for (const write of all) write(out.int(opcode).bool(false).int(-1))
    out.int(-1).bool(true).int(-1)
  }
}

function repeated(count: number, opcode: number, write: Writing): Uint8Array {
  return Buffer.concat(Array(count).fill(frameOf((out) => write(out.int(1).int(opcode)))))
}

function setWatches(paths: readonly string[]): Writing {
  return (out) =>
    out
      .long(2n ** 60n)
      .list(paths, (path) => out.text(path))
      .int(0)
      .int(0)
}

/** Takes the frames so far. */
function framesOf({ received }: Socket): { xid: number; error: number; body: JuteReader }[] {
  const frames = []
  for (let frame = received.next(2 ** 30); frame; frame = received.next(2 ** 30)) {
    const body = new JuteReader(frame)
    const [xid, , error] = [body.int(), body.long(), body.int()]
    frames.push({ xid, error, body })
  }
  return frames
}

/** `owner` holds 20,000 ephemeral children of `/big`. A test that never reads them asks for 0. */
class LargeTree {
  readonly bench = new Bench({ maxConnections: 1_000 })
  readonly #sockets: Socket[] = []
  readonly owner = this.connect()

  constructor(children = nodes) {
    this.owner.request(opcodes.create, create('/big'))
    for (let at = 0; at < children; at += 4_000) {
      const creates = names.slice(at, at + 4_000).map((path) => create(path, '', 1))
      this.owner.request(opcodes.multi, steps(opcodes.create, creates))
    }
    this.owner.errors()
    assert.equal(this.bench.copy.tree.countBelow('/big'), children)
  }

  connect(): Socket {
    const socket = this.bench.connect()
    this.#sockets.push(socket)
    return socket
  }

  /** Counts the turns, and the most bytes and the most lookups of a node in one of them. */
  measure(send: () => void, onTurn = (_turn: number) => {}) {
    const { bench } = this
    const { records } = bench.copy
    const exists = records.exists.bind(records)
    const sent = () => this.#sockets.reduce((sum, socket) => sum + socket.receivedBytes, 0)
    const seen = { turns: 0, bytes: 0, lookups: 0 }
    let [lookups, bytes] = [0, sent()]
    records.exists = (path) => ++lookups > 0 && exists(path)
    bench.onTurn = () => {
      seen.lookups = Math.max(seen.lookups, lookups)
      seen.bytes = Math.max(seen.bytes, sent() - bytes)
      ;[lookups, bytes] = [0, sent()]
      onTurn(++seen.turns)
    }
    bench.together(send)
    bench.onTurn = () => {}
    return seen
  }
}

describe('a turn of the gateway on a large tree', function () {
  this.timeout(30_000)

  it('counts the nodes below a path without visiting them', () => {
    const tree = new LargeTree()
    const { countBelow } = tree.bench.copy.tree
    let calls = 0
    tree.bench.copy.tree.countBelow = function (path) {
      calls++
      return countBelow.call(this, path)
    }
    tree.owner.send(repeated(1_000, opcodes.getAllChildrenNumber, (out) => out.text('/')))
    const counts = framesOf(tree.owner).map(({ body }) => body.int())
    assert.deepEqual(counts, Array(1_000).fill(nodes + 4))
    assert.equal(calls, 1_000)
  })

  const listings: [string, number, Writing][] = [
    ['getChildren', opcodes.getChildren, read('/big')],
    ['getChildren2', opcodes.getChildren2, read('/big')],
    ['getEphemerals', opcodes.getEphemerals, (out) => out.text('/big')],
  ]
  for (const [name, opcode, write] of listings) {
    it(`builds a part of the reply to ${name}, and answers another client meanwhile`, () => {
      const tree = new LargeTree()
      const other = tree.connect()
      const { turns } = tree.measure(
        () => {
          tree.owner.send(repeated(5, opcode, write))
          other.request(opcodes.exists, read('/big'))
        },
        (turn) => {
          if (turn === 2) assert.deepEqual([other.errors(), tree.owner.errors()], [[0], []])
        },
      )
      const lengths = framesOf(tree.owner).map(({ body }) => body.list(() => body.text()).length)
      assert.deepEqual(lengths, Array(5).fill(nodes))
      assert.ok(turns >= (5 * nodes) / 8_192, `${turns} turns`)
    })
  }

  it('lists the children of one revision, and sends the event of a later one after the reply', () => {
    const tree = new LargeTree()
    const reader = tree.connect()
    tree.measure(
      () => reader.request(opcodes.getChildren, read('/big', true)),
      (turn) => turn === 1 && tree.owner.request(opcodes.create, create('/big/z')),
    )
    const [reply, event] = framesOf(reader)
    const listed = reply?.body.list(() => `/big/${reply.body.text()}`)
    assert.deepEqual(listed, names)
    assert.equal(event?.xid, eventXid)
  })

  it('builds the long replies of many connections one at a time, also if one of them leaves', () => {
    const tree = new LargeTree()
    const readers = Array.from({ length: 20 }, () => tree.connect())
    const { bytes } = tree.measure(
      () => {
        for (const reader of readers) reader.request(opcodes.getChildren, read('/big'))
      },
      (turn) => turn === 2 && readers[0]?.send(Uint8Array.of(255, 255, 255, 255)),
    )
    assert.ok(bytes < most.bytes, `${bytes} bytes`)
    assert.deepEqual(
      readers.slice(1).flatMap((reader) => reader.errors()),
      Array(19).fill(0),
    )
  })

  it('encodes a multiRead in parts, and stops at its size limit', () => {
    const tree = new LargeTree()
    const reads = steps(opcodes.getChildren, Array(10_000).fill(read('/big')))
    const { turns, lookups } = tree.measure(() => tree.owner.request(opcodes.multiRead, reads))
    assert.ok(turns > 30 && lookups < 100, `${turns} turns, ${lookups} lookups`)
    assert.ok(tree.owner.received.unreadBytes < 5 * 2 ** 20)
    assert.deepEqual(tree.owner.errors(), [errors.ok])
  })

  it('restores a part of the watches of a setWatches', () => {
    const tree = new LargeTree()
    const { lookups } = tree.measure(() =>
      tree.owner.request(opcodes.setWatches, setWatches(names)),
    )
    assert.ok(lookups < nodes / 4, `${lookups} lookups`)
    tree.owner.request(opcodes.delete, (out) => out.text(`${names.at(-1)}`).int(-1))
    assert.deepEqual(
      framesOf(tree.owner).map(({ xid }) => xid),
      [1, eventXid, 1],
    )
  })

  it('submits one of many large multis', () => {
    const tree = new LargeTree(0)
    const checks = steps(
      opcodes.check,
      Array(20_000).fill((out: Parameters<Writing>[0]) => out.text('/big').int(-1)),
    )
    const writers = Array.from({ length: 8 }, () => tree.connect())
    const { bytes } = tree.measure(() => {
      for (const writer of writers) writer.request(opcodes.multi, checks)
    })
    assert.deepEqual(
      writers.flatMap((writer) => writer.errors()),
      Array(8).fill(errors.ok),
    )
    assert.ok(bytes < 5 * 9 * 20_000, `${bytes} bytes`)
  })

  it("sends a part of the events of a session's end, and shows the end to no watcher before them", () => {
    const tree = new LargeTree()
    const watchers = Array.from({ length: 5 }, () => tree.connect())
    const [first, other] = [watchers[0] as Socket, tree.connect()]
    for (const watcher of watchers) watcher.request(opcodes.addWatch, (out) => out.text('/').int(1))
    for (const watcher of watchers) watcher.errors()
    const { bytes } = tree.measure(
      () => tree.owner.request(opcodes.close),
      (turn) => {
        if (turn === 5) assert.deepEqual(other.errors(), [errors.noNode])
        if (turn !== 3) return
        first.request(opcodes.ping)
        for (const socket of [first, other]) socket.request(opcodes.exists, read(`${names.at(-1)}`))
      },
    )
    assert.ok(bytes < most.bytes, `${bytes} bytes`)
    const frames = framesOf(first)
    assert.equal(frames.length, nodes + 2)
    assert.ok(frames.findIndex(({ xid }) => xid !== eventXid) < nodes / 2, 'the ping does not wait')
    assert.equal(frames.at(-1)?.error, errors.noNode)
    assert.equal(watchers[4]?.errors().length, nodes)
  })

  it('serves some of many connections, and all of them equally', () => {
    const tree = new LargeTree(0)
    const readers = Array.from({ length: 300 }, () => tree.connect())
    const before = readers[0]?.receivedBytes ?? 0
    let spread = 0
    const { bytes, lookups } = tree.measure(
      () => {
        for (const reader of readers) reader.send(repeated(100, opcodes.getData, read('/big')))
      },
      () => {
        const counts = readers.map(({ receivedBytes }) => (receivedBytes - before) / 92)
        spread = Math.max(spread, Math.max(...counts) - Math.min(...counts))
      },
    )
    assert.ok(bytes < most.bytes && lookups < most.lookups, `${bytes} bytes, ${lookups} lookups`)
    assert.ok(spread < 50, `one connection was ${spread} replies ahead`)
    assert.ok(readers.every((reader) => reader.errors().length === 100))
  })

  it('answers some of many four-letter words', () => {
    const bench = new Bench({ maxConnections: 1_000 })
    const askers = Array.from({ length: 300 }, () => bench.open())
    let [answered, mostAnswered] = [0, 0]
    bench.onTurn = () => {
      const count = askers.filter(({ closed }) => closed === 'finished').length
      ;[answered, mostAnswered] = [count, Math.max(mostAnswered, count - answered)]
    }
    bench.together(() => {
      for (const [connection, asker] of askers.entries()) {
        asker.send(Buffer.from('stat'))
        bench.input({ type: 'disconnected', connection })
      }
    })
    assert.ok(askers.every(({ receivedBytes }) => receivedBytes > 0))
    assert.ok(mostAnswered < 100, `${mostAnswered} words`)
  })

  it('frees a part of the watches of a closed connection, which fire no more', () => {
    const tree = new LargeTree()
    const watcher = tree.connect()
    watcher.request(opcodes.setWatches, setWatches(names))
    watcher.errors()
    const { turns } = tree.measure(() => {
      tree.bench.input({ type: 'disconnected', connection: 1 })
      tree.owner.request(opcodes.delete, (out) => out.text(`${names.at(-1)}`).int(-1))
    })
    assert.ok(turns >= 3, `${turns} turns`)
    assert.deepEqual([watcher.errors(), tree.owner.errors()], [[], [errors.ok]])
  })

  it('stops reading a socket whose requests outrun its share', () => {
    const tree = new LargeTree(0)
    tree.measure(
      () => tree.owner.send(repeated(10_000, opcodes.exists, read('/big'))),
      (turn) => turn === 1 && assert.ok(tree.owner.isPaused),
    )
    assert.deepEqual([tree.owner.errors().length, tree.owner.isPaused], [10_000, false])
  })
})
