import assert from 'node:assert/strict'
import { LifelineHolder } from '../../src/lifelines/holder.ts'
import { decodeTags, encodeTags } from '../../src/wire/tags.ts'

/** When a holder asks a voter that never answers, and when it changes its tag, within 10 s. */
function timesOf({ liveCount, joiningMs = 0 }) {
  const tags = encodeTags({ ...decodeTags(new Uint8Array(0)), lifelines: 'working' })
  const [asked, published] = [[], []]
  let now = 0
  const parts = {
    id: 'holder',
    state: { configuration: { voters: ['voter'] } },
    membership: { liveCount, get: () => ({ status: 'alive', address: 'a', tags }) },
    connections: { isDirect: () => true, sendAdminDirectly: () => asked.push(now) },
    context: { push() {}, statusChanged: () => published.push(now) },
    localStatus: {},
    load: { isBusy: false },
  }
  const holder = new LifelineHolder(parts, {}, 'nonce')
  for (; now < 10_000; now += 100) {
    parts.load.isJoining = now < joiningMs
    holder.work(now)
  }
  return { asked, published, holder, parts }
}

describe("the holder's side of lifelines", () => {
  it('gives a voter of a large group more time to answer', () => {
    assert.deepEqual(timesOf({ liveCount: 3 }).asked, [0, 1_000, 3_000, 7_000])
    assert.deepEqual(timesOf({ liveCount: 32 }).asked, [0, 4_000])
  })

  it('has no deadline while its peer has left one cluster for another', () => {
    const { holder, parts, asked } = timesOf({ liveCount: 3 })
    const { configuration } = parts.state
    parts.state.configuration = undefined
    holder.work(20_000)
    assert.equal(holder.deadline(), undefined)
    parts.state.configuration = configuration
    holder.work(21_000)
    assert.equal(asked.length, 5)
  })

  it('neither asks nor gossips while many members join, and does both afterwards', () => {
    const { asked, published } = timesOf({ liveCount: 32, joiningMs: 6_500 })
    assert.deepEqual({ asked, published }, { asked: [7_000], published: [9_000] })
  })
})
