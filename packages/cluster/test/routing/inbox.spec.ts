import assert from 'node:assert/strict'
import { encodeBootstrapMessage, encodeElectionMessage } from '@quorate/election'
import { encode, type StateMessage } from '@quorate/replicated-state'
import { Inbox } from '../../src/routing/inbox.ts'
import { encodeFrame, type Part } from '../../src/wire/frame.ts'

const ours = '0'.repeat(32)
const theirs = '1'.repeat(32)

const accept = { type: 'accept', id: ours } as const
const parts: readonly Part[] = [
  { kind: 'bootstrap', message: encodeBootstrapMessage(accept) },
  {
    kind: 'election',
    message: encodeElectionMessage({ type: 'pre-vote', term: 1, granted: true }),
  },
]

/** What a peer in one cluster reads from a frame sent from another. */
function read(clusterId: string | undefined, sentFrom: string | undefined): readonly unknown[] {
  const bytes = encodeFrame({ clusterId: sentFrom, bootCounter: 1, parts })
  return new Inbox().read({ from: 'a', bytes }, clusterId)
}

const append: StateMessage = {
  type: 'append',
  previousTerm: 0,
  previousIndex: 1,
  entries: [],
  commit: 1,
  probe: false,
  term: 1,
  cluster: ours,
}
const stateParts: readonly Part[] = [{ kind: 'state', message: encode(append) }]

describe('inbox', () => {
  const early = { type: 'mark', mark: 'frame-before-joining' }

  it('any frame with a cluster id tells a peer without a cluster that the proposal was installed', () => {
    assert.deepEqual(read(undefined, ours), [
      { type: 'heard-founded', foundingId: ours },
      { type: 'bootstrap', message: accept },
      early,
    ])
  })

  it('accepts only bootstrap messages until both sides have a cluster', () => {
    for (const [clusterId, sentFrom] of [
      [undefined, undefined],
      [ours, undefined],
    ]) {
      assert.deepEqual(read(clusterId, sentFrom), [{ type: 'bootstrap', message: accept }, early])
    }
  })

  it('accepts membership messages from any peer that is not in another cluster', () => {
    const message = new Uint8Array([1, 2])
    const part: Part = { kind: 'membership', message }
    const inbox = new Inbox()
    for (const clusterId of [undefined, ours, theirs]) {
      const bytes = encodeFrame({ clusterId, bootCounter: 1, parts: [part] })
      const messages = inbox
        .read({ from: 'a', bytes }, ours)
        .filter(({ type }) => type === 'membership')
      const expected = clusterId === theirs ? [] : [{ type: 'membership', bytes: message }]
      assert.deepEqual(messages, expected)
    }
  })

  it('accepts everything from its own cluster and nothing from another', () => {
    assert.deepEqual(read(ours, ours), [
      { type: 'bootstrap', message: accept },
      { type: 'election', message: { type: 'pre-vote', term: 1, granted: true } },
    ])
    assert.deepEqual(read(ours, theirs), [{ type: 'mark', mark: 'frame-of-other-cluster' }])
  })

  it('accepts from pubsub only what leaders publish', () => {
    const bytes = encodeFrame({
      clusterId: ours,
      bootCounter: 1,
      parts: [
        ...parts,
        ...stateParts,
        { kind: 'state', message: encode({ ...append, type: 'keep-alive', session: 1, id: 1 }) },
        { kind: 'state', message: new Uint8Array([255]) },
      ],
    })
    const ignored = { type: 'mark', mark: 'gossip-ignored' }
    assert.deepEqual(new Inbox().readPubsub({ from: 'a', bytes }, ours), [
      ignored,
      ignored,
      { type: 'state', message: append, isPubsub: true },
      ignored,
      ignored,
    ])
    assert.deepEqual(new Inbox().readPubsub({ from: 'a', bytes }, theirs), [ignored])
    assert.deepEqual(new Inbox().readPubsub({ from: 'a', bytes }, undefined), [ignored])
  })

  it('learns no boot counters from pubsub, but drops frames from a run that has ended', () => {
    const inbox = new Inbox()
    const sent = (bootCounter: number) => ({
      from: 'a',
      bytes: encodeFrame({ clusterId: ours, bootCounter, parts: stateParts }),
    })
    inbox.read(sent(2), ours)
    assert.deepEqual(inbox.readPubsub(sent(1), ours), [
      { type: 'mark', mark: 'frame-of-earlier-boot' },
    ])
    assert.equal(inbox.readPubsub(sent(3), ours)[0]?.type, 'state')
    assert.equal(inbox.bootOf('a'), 2)
    assert.deepEqual(
      inbox.read(sent(2), ours).map(({ type }) => type),
      ['state'],
    )
  })
})
