import assert from 'node:assert/strict'
import { lanTiming } from '@quorate/kernel'
import { NetworkChoice } from '../../src/lan/network-choice.ts'
import { StepContext } from '../../src/routing/step-context.ts'
import { datagramKinds } from '../../src/wire/datagram-kinds.ts'
import { encodeClusterId } from '../../src/wire/frame.ts'
import { partsWith, portsWith } from '../builder.ts'

const { census } = datagramKinds
const clusterId = 'ab'.repeat(16)

/** A voter without a leader, on `eth`. `search` runs until its next question, which it returns. */
function voter() {
  const context = new StepContext()
  const election = { leader: undefined as string | undefined }
  const state = { configuration: { foundingId: clusterId, voters: ['a', 'b', 'c'] } }
  const parts = partsWith({ context, election, state })
  const choice = new NetworkChoice(parts, portsWith(), { cluster: 'shop' }, parts.hints)
  const clock = { now: 0 }
  choice.work(0)
  assert.equal(choice.deadline(), undefined, 'the ports are not open before the start')
  choice.onInput({ type: 'start' }, 0)
  choice.work(0)
  const search = () => {
    clock.now = choice.deadline() as number
    choice.work(clock.now)
    const [effect] = context.take()
    assert.equal(effect?.type, 'search-lan')
    return effect.question
  }
  const movesFor = (...answers: Uint8Array[]) => {
    const here = { host: 'eth', isCurrent: true, answers: [] }
    const networks = [here, { host: 'wifi', isCurrent: false, answers }]
    choice.onInput({ type: 'searched', networks }, clock.now)
    return context.take().some(({ type }) => type === 'move')
  }
  return { choice, election, clock, search, movesFor }
}

function answerTo(question: Uint8Array, more = {}): Uint8Array {
  const leader = { id: 'b', cluster: encodeClusterId(clusterId), hasLeader: true }
  return census.encode({ ...census.decode(question), isAnswer: true, ...leader, ...more })
}

describe('the search of other networks', () => {
  it('begins after a session timeout without a leader, and ends with a leader', () => {
    const { choice, election } = voter()
    assert.equal(choice.deadline(), lanTiming.sessionTimeoutMs)
    election.leader = 'b'
    choice.work(1_000)
    assert.equal(choice.deadline(), undefined)
  })

  it('moves only for the answer of another peer to its latest question', () => {
    const { search, movesFor } = voter()
    const earlier = answerTo(search())
    assert.ok(!movesFor())
    const question = search()
    const changes = [{ nonce: 'an earlier run' }, { isAnswer: false }, { id: 'a' }, { name: 'bar' }]
    const wrong = changes.map((change) => answerTo(question, change))
    assert.ok(!movesFor(earlier, question, Uint8Array.of(0, 255), ...wrong))
    assert.ok(movesFor(answerTo(search())))
  })

  it('counts a voter once, however often it answers', () => {
    const { search, movesFor } = voter()
    const answer = answerTo(search(), { hasLeader: false })
    assert.ok(!movesFor(answer, answer), 'one voter is a tie, and this peer has the lower id')
  })

  it('slows down to one search in ten seconds', () => {
    const { search, movesFor, clock } = voter()
    let searches = 0
    for (; clock.now < 3_600_000; searches++) {
      search()
      movesFor()
    }
    assert.ok(searches > 360 && searches < 400, `${searches} searches in an hour`)
  })
})
