import assert from 'node:assert/strict'
import { lanTiming } from '@quorate/kernel'
import { SnapshotReader, StateCopy } from '@quorate/replicated-state'
import { maxScopeNodes } from '../../src/admin/copy-scope.ts'
import {
  copyIdleMs,
  maxCopyChunkBytes,
  maxServedCopies,
  maxServedReads,
  StateCopies,
} from '../../src/admin/state-copies.ts'
import type { CopyChunk, CopyRange } from '../../src/contract/admin.ts'
import { AdminMessage } from '../../src/wire/generated/admin.js'
import { memberWith } from '../builder.ts'

/** Returns a replica, and a function that sets one of its keys. */
function filled() {
  const replica = new StateCopy()
  const configuration = {
    foundingId: 'f'.repeat(32),
    voters: ['a'],
    seats: 1,
    settings: new Uint8Array(),
  }
  replica.apply({ type: 'configuration', term: 0, configuration })
  const session = { peer: 'a', boot: { counter: 1, nonce: 'n' }, number: 1 }
  replica.apply({ type: 'open-session', term: 1, session })
  let sequence = 0
  const set = (path: string, value: Uint8Array) => {
    const operation = { type: 'set', path, value } as const
    replica.apply({
      type: 'operation',
      term: 1,
      session: 2,
      sequence: ++sequence,
      acknowledged: sequence - 1,
      operation,
    })
  }
  for (let i = 0; i < 2_000; i++) set(`/key/${i}`, Uint8Array.of(i))
  set('/large', new Uint8Array(3 * maxCopyChunkBytes).fill(7))
  return { replica, set }
}

function side(replica: StateCopy, holdsUntil = Number.POSITIVE_INFINITY) {
  const sent: AdminMessage[] = []
  const answers: (CopyChunk | undefined)[] = []
  const reads = new Set<number>()
  const { index } = replica.last
  const copies = new StateCopies(
    {
      timing: lanTiming,
      membership: { get: () => memberWith('b', {}) },
      auto: { holdsUntil },
      state: { session: { isAlive: () => true }, replica, appliedIndex: index, commitIndex: index },
      connections: {
        sendAdmin: (_, message) =>
          void sent.push(AdminMessage.decode(AdminMessage.encode(message))),
      },
      context: {
        to: (_, input) => {
          const { type, id } = input as { type: string; id: number }
          if (type === 'read') reads.add(id)
          else reads.delete(id)
        },
        push: (notice) => void (notice.type === 'copy-answer' && answers.push(notice.chunk)),
      },
    },
    'nonce',
  )
  const receive = (messages: readonly AdminMessage[], now = 0) => {
    for (const message of messages) copies.onMessage('other', { type: 'admin', message }, now)
  }
  const ask = (offset: number, copy = 1, what: Partial<CopyRange> = {}) => {
    copies.onInput(
      { type: 'ask-copy', id: copy, range: { peer: 'other', copy, offset, ...what } },
      0,
    )
    copies.work(0)
    return sent.splice(0)
  }
  return { copies, sent, answers, receive, ask, reads }
}

describe('StateCopies', () => {
  it('sends the state of one index in bounded chunks, despite repeated requests and later writes', () => {
    const { replica, set } = filled()
    const [asker, server] = [side(new StateCopy()), side(replica)]
    const { revision } = replica.tree
    const pieces: Uint8Array[] = []
    for (let offset = 0; !asker.answers.at(-1)?.isLast; offset += pieces.at(-1)!.length) {
      const requests = asker.ask(offset)
      server.receive([...requests, ...requests])
      asker.receive(server.sent.splice(0))
      pieces.push(asker.answers[pieces.length]!.bytes)
      set('/key/1999', Uint8Array.of(1, 2))
    }
    assert.ok(pieces.every(({ length }) => length <= maxCopyChunkBytes))
    const reader = new SnapshotReader(pieces, 10_000, undefined)
    while (!reader.isDone) reader.work()
    const { tree } = reader.result!
    assert.deepEqual(
      [tree.revision, tree.size, tree.get('/key/1999')?.version],
      [revision, 2_001, 1],
    )
    assert.equal(server.copies.deadline(), undefined, 'the server retains nothing')
  })

  it('refuses without a state, and for an offset that it has not reached', () => {
    const asker = side(new StateCopy())
    for (const [server, offset] of [
      [side(new StateCopy()), 0],
      [side(filled().replica), 5],
    ] as const) {
      server.receive(asker.ask(offset))
      asker.receive(server.sent)
    }
    assert.deepEqual(asker.answers, [undefined, undefined])
  })

  it('serves a few copies at once, and drops those that are abandoned', () => {
    const server = side(filled().replica)
    const requests = Array.from({ length: maxServedCopies + 1 }, (_, i) =>
      side(new StateCopy()).ask(0, i),
    ).flat()
    server.receive(requests)
    assert.equal(server.sent.splice(0).length, maxServedCopies)
    server.copies.work(copyIdleMs)
    server.receive(requests.slice(-1), copyIdleMs)
    assert.equal(server.sent.length, 1)
  })

  it('repeats a request, and gives up on a silent member', () => {
    const { copies, ask, sent, answers } = side(new StateCopy())
    ask(0)
    for (let now = copies.deadline(); now !== undefined; now = copies.deadline()) copies.work(now)
    assert.ok(sent.length > 1)
    assert.deepEqual(answers, [undefined])
  })
})

describe('StateCopies, for some of the keys', () => {
  const reading = (depth: 'key' | 'children' | 'subtree', ...paths: string[]) => ({
    scope: { paths, depth },
    isLinearizable: true,
  })

  /** The paths in the copy; undefined if it is refused. */
  function copied(replica: StateCopy, what: Partial<CopyRange>, afterChunk = () => {}) {
    const [asker, server] = [side(new StateCopy()), side(replica)]
    const pieces: Uint8Array[] = []
    for (let offset = 0; !asker.answers.at(-1)?.isLast; offset += pieces.at(-1)!.length) {
      server.receive(asker.ask(offset, 1, what))
      for (const id of server.reads) server.copies.onState({ type: 'readable', id }, 0)
      server.reads.clear()
      asker.receive(server.sent.splice(0))
      assert.equal(asker.answers.length, pieces.length + 1)
      const chunk = asker.answers.at(-1)
      if (chunk === undefined) return undefined
      pieces.push(chunk.bytes)
      afterChunk()
    }
    const reader = new SnapshotReader(pieces, 10_000, undefined)
    while (!reader.isDone) reader.work()
    return reader.result!.tree.keys().map(({ path }) => path)
  }

  it('sends the scope and one placeholder for each parent, and never lists the other keys', () => {
    const { replica, set } = filled()
    for (const path of ['/a', '/a/b/c']) set(path, Uint8Array.of(1))
    replica.tree.list = replica.records.list = () => assert.fail('it listed everything')
    assert.deepEqual(copied(replica, reading('key', '/key/7')), ['/key/7'])
    assert.deepEqual(copied(replica, reading('key', '/key')), ['/key/-'])
    assert.deepEqual(copied(replica, reading('children', '/none', '', 'a//')), [])
    assert.deepEqual(copied(replica, reading('children', '/')), ['/a', '/large', '/a/-', '/key/-'])
    assert.deepEqual(copied(replica, reading('subtree', '/a', '/key/1')), [
      '/a',
      '/key/1',
      '/a/b/c',
    ])
    assert.deepEqual(copied(replica, { scope: reading('key', '/key/7').scope }), ['/key/7'])
  })

  it('sends a folder of many chunks as it was at the start', () => {
    const { replica } = filled()
    const paths = copied(replica, reading('children', '/key'), () =>
      replica.tree.remove('/key/999'),
    )
    assert.equal(new Set(paths).size, 2_000)
  })

  it('is refused once a replacement may be running, even if the session is alive', () => {
    const server = side(filled().replica, 10)
    const isServedAt = (now: number) => {
      server.receive(side(new StateCopy()).ask(0, now, reading('key', '/key/0')))
      server.copies.onState({ type: 'readable', id: [...server.reads].at(-1)! }, now)
      return server.sent.at(-1)!.copyReply!.index > 0
    }
    assert.deepEqual([9, 10].map(isServedAt), [true, false])
  })

  it('refuses a huge folder, but not the level above it', () => {
    const { replica } = filled()
    const key = replica.tree.get('/key/0')!
    for (let i = 0; i <= maxScopeNodes; i++) replica.tree.put({ ...key, path: `/key/${i}` })
    assert.equal(copied(replica, reading('children', '/key')), undefined)
    assert.equal(copied(replica, reading('subtree', '/')), undefined)
    assert.deepEqual(copied(replica, reading('children', '/')), ['/large', '/key/-'])
  })

  it('bounds and withdraws the reads that wait for a quorum, and sends stale copies meanwhile', () => {
    const [asker, server] = [side(new StateCopy()), side(filled().replica)]
    for (let copy = 1; copy <= 2 * maxServedReads; copy++) {
      const requests = asker.ask(0, copy, reading('key', '/large'))
      server.receive([...requests, ...requests])
      assert.deepEqual([server.reads.size, server.sent], [Math.min(copy, maxServedReads), []])
    }
    server.receive(asker.ask(0, 100))
    assert.ok(server.sent[0]?.copyReply?.index)
    server.copies.work(copyIdleMs)
    assert.deepEqual([server.reads.size, server.copies.deadline()], [0, undefined])
  })
})
