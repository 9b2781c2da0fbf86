import assert from 'node:assert/strict'
import { WatchHub, type WatchQueue } from '../../src/index.ts'
import { type Reader, WatchFeed, weighed } from '../../src/watch/feed.ts'

/** A watch that takes either nothing or everything at once. */
class Reported implements Reader {
  after = 0
  wakings = 0
  isLost = false
  readonly #feed: WatchFeed
  readonly onReady = () => this.wakings++

  constructor(feed: WatchFeed) {
    this.#feed = feed
    feed.follow(this)
  }

  lose(): void {
    this.isLost = true
    this.#feed.leave(this)
  }

  get waiting(): number {
    return this.#feed.waiting(this)
  }

  takeAll(): number[] {
    const revisions: number[] = []
    for (let batch = this.#feed.take(this); batch !== undefined; batch = this.#feed.take(this)) {
      revisions.push(batch.revision)
    }
    return revisions
  }
}

describe('the feed of one path’s watches', () => {
  it('keeps batches for watches that are behind, each at its own position, and wakes each once', () => {
    const feed = new WatchFeed()
    const [first, second] = [new Reported(feed), new Reported(feed)]
    feed.push(weighed(1, []))
    assert.deepEqual(first.takeAll(), [1])
    feed.push(weighed(2, []))
    feed.push(weighed(3, []))
    assert.deepEqual([first.waiting, second.waiting], [2, 3])
    assert.deepEqual([first.wakings, second.wakings], [2, 1])
    assert.deepEqual(
      [first.takeAll(), second.takeAll()],
      [
        [2, 3],
        [1, 2, 3],
      ],
    )
    assert.deepEqual([first.takeAll(), second.takeAll()], [[], []])
  })

  it('drops batches only for a watch that takes nothing', () => {
    const feed = new WatchFeed()
    const [quick, slow] = [new Reported(feed), new Reported(feed)]
    const seen: number[] = []
    for (let revision = 1; revision <= 5_000; revision++) {
      feed.push(weighed(revision, []))
      if (revision % 1_000 === 0) seen.push(...quick.takeAll())
    }
    assert.deepEqual([quick.isLost, slow.isLost], [false, true])
    assert.equal(seen.length, 5_000)
    assert.deepEqual(slow.takeAll(), [])
  })

  it('continues with the next change for a watch that has resynced', () => {
    const hub = new WatchHub({ revision: 0 })
    let revision = 0
    const watch = () =>
      hub.watch({ path: '/a', recursive: false, from: 'now' }, () => ({ revision, entries: [] }))
    const change = () => {
      const version = ++revision
      const value = new Uint8Array(1)
      hub.applied({ revision, changes: [{ type: 'update', path: '/a', value, version, revision }] })
    }
    const next = (queue: WatchQueue) => {
      const batch = queue.take()
      return [batch?.type, batch?.cursor.revision]
    }
    const [quick, slow] = [watch(), watch()]
    for (let i = 0; i < 5_000; i++) {
      change()
      assert.deepEqual(next(quick), ['changes', revision])
    }
    change()
    assert.deepEqual(next(slow), ['resync', 5_001])
    change()
    assert.deepEqual(
      [next(slow), next(slow)],
      [
        ['changes', 5_002],
        [undefined, undefined],
      ],
    )
    assert.deepEqual(
      [next(quick), next(quick)],
      [
        ['changes', 5_001],
        ['changes', 5_002],
      ],
    )
  })
})
