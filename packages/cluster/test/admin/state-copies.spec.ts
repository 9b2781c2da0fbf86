import assert from 'node:assert/strict'
import type { Member } from '@quorate/membership'
import { features, Replica, SnapshotReader } from '@quorate/replicated-state'
import type { CopyChunk } from '../../src/admin/contract.ts'
import { featureBits } from '../../src/admin/feature-support.ts'
import { AdminMessage } from '../../src/admin/generated/admin.js'
import {
  copyIdleMs,
  maxCopyChunkBytes,
  maxServedCopies,
  StateCopies,
} from '../../src/admin/state-copies.ts'
import { decodeTags, encodeTags } from '../../src/wire/tags.ts'

/** Returns a replica, and a function that sets one of its keys. */
function filled() {
  const replica = new Replica()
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

function side(replica: Replica, supported = featureBits(features)) {
  const sent: AdminMessage[] = []
  const answers: (CopyChunk | undefined)[] = []
  const tags = encodeTags({ ...decodeTags(new Uint8Array()), featureBits: supported })
  const { index } = replica.last
  const copies = new StateCopies(
    {
      membership: { get: () => ({ tags }) as Member },
      state: { replica, appliedIndex: index, commitIndex: index },
      connections: {
        sendAdmin: (_, message) =>
          void sent.push(AdminMessage.decode(AdminMessage.encode(message))),
      },
      context: {
        push: (notice) => void (notice.type === 'copy-answer' && answers.push(notice.chunk)),
      },
    },
    'nonce',
  )
  const receive = (messages: readonly AdminMessage[], now = 0) => {
    for (const message of messages) copies.onMessage('other', { type: 'admin', message }, now)
  }
  const ask = (offset: number, copy = 1) => {
    copies.onInput({ type: 'ask-copy', id: copy, range: { peer: 'other', copy, offset } }, 0)
    copies.work(0)
    return sent.splice(0)
  }
  return { copies, sent, answers, receive, ask }
}

describe('StateCopies', () => {
  it('sends the state of one index in bounded chunks, despite repeated requests and later writes', () => {
    const { replica, set } = filled()
    const [asker, server] = [side(new Replica()), side(replica)]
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
    const asker = side(new Replica())
    for (const [server, offset] of [
      [side(new Replica()), 0],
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
      side(new Replica()).ask(0, i),
    ).flat()
    server.receive(requests)
    assert.equal(server.sent.splice(0).length, maxServedCopies)
    server.copies.work(copyIdleMs)
    server.receive(requests.slice(-1), copyIdleMs)
    assert.equal(server.sent.length, 1)
  })

  it('repeats a request, and gives up on a silent member', () => {
    const { copies, ask, sent, answers } = side(new Replica())
    ask(0)
    for (let now = copies.deadline(); now !== undefined; now = copies.deadline()) copies.work(now)
    assert.ok(sent.length > 1)
    assert.deepEqual(answers, [undefined])
  })

  it('sends nothing to an earlier release', () => {
    const { ask, answers } = side(new Replica(), featureBits(['reconfigure']))
    assert.deepEqual([ask(0), answers], [[], [undefined]])
  })
})
