import assert from 'node:assert/strict'
import { seededRandom } from '@quorate/kernel'
import { sized } from '@quorate/kernel/test-size'
import type { Cursor, WatchBatch } from '@quorate/replicated-state'
import { OperationAbandonedError, type Outcome } from '../../src/model/errors.ts'
import type { Leadership } from '../../src/status/leadership.ts'
import { Apart, settled } from './support/delayed-pair.ts'

const seeds = sized({ quick: 8, full: 40 })
const steps = 200

class Application {
  readonly apart: Apart
  readonly #next: () => number
  readonly #signals: AbortController[] = []
  readonly #leaderships: Leadership[] = []
  /** The reported outcome for each requested key. */
  readonly #outcomes = new Map<string, Outcome | undefined>()
  readonly #made = new Set<string>()
  #noticed = 0
  /** Each key that the watches reported, with its revision. */
  #seen = new Map<string, number>()
  #cursor: Cursor | undefined
  #watching: AsyncIterableIterator<WatchBatch> | undefined
  #reads = 0
  readonly #tasks: Promise<void>[] = []
  failure: unknown

  constructor(seed: number) {
    const random = seededRandom(seed)
    this.#next = () => random.next()
    const bytes = () => 4_096 * 2 ** this.below(5)
    this.apart = new Apart({
      windowBytes: bytes(),
      notices: 4 * 2 ** this.below(6),
      entryBytes: bytes(),
    })
  }

  below(count: number): number {
    return Math.floor(this.#next() * count)
  }

  async step(): Promise<void> {
    const { apart } = this
    const { pair } = apart
    const choice = this.below(100)
    if (choice < 30) for (let n = this.below(4); n >= 0; n--) this.#go(this.#create())
    else if (choice < 35) this.#go(this.#read())
    else if (choice < 45) this.#signals.splice(this.below(this.#signals.length), 1)[0]?.abort()
    else if (choice < 47) this.#go(this.#watch())
    else if (choice < 55) pair.pass(this.below(60))
    else if (choice < 57) pair.suspend(this.below(7_000))
    else if (choice < 58) pair.pass(this.below(2_500))
    else if (choice < 72) apart.ask(this.below(9))
    else if (choice < 86) apart.hear(this.below(5))
    else await apart.turn()
    this.#believes()
    await settled()
    this.#believes()
  }

  async end(): Promise<void> {
    this.#go(this.#watch())
    await this.apart.meet()
    this.#believes()
    const { state } = this.apart.peer
    assert.ok(state.session.isHeld && !state.session.signal.aborted)
    assert.equal(this.#reads, 0, 'every read is answered')
    this.#hearWhatWasMade()
    for (const [path, outcome] of this.#outcomes) {
      assert.equal(outcome, this.#made.has(path) ? 'applied' : 'not-applied', path)
    }
    const keys = this.apart.pair.keys().worker.map(({ path, revision }) => [path, revision])
    assert.deepEqual([...this.#seen].sort(), keys.sort(), 'the watches reported every key')
    for (const ledTerm of this.#leaderships) assert.equal(ledTerm.signal.aborted, !ledTerm.isHeld)
    state.stop()
    await Promise.all(this.#tasks)
  }

  #go(task: Promise<void>): void {
    this.#tasks.push(
      task.catch((error: unknown) => {
        this.failure ??= error
      }),
    )
  }

  /** Checks that everything the main thread believes is true in the worker. */
  #believes(): void {
    if (this.failure !== undefined) throw this.failure
    const { peer, pair } = this.apart
    const { host } = pair
    const { session } = peer.state
    if (session.isHeld) {
      assert.ok(host.isSessionHeld && !session.signal.aborted)
      assert.ok(session.id.endsWith(`/${host.cluster.state.session?.id.number}`))
    }
    const { leadership } = peer
    const { term } = host.cluster.election
    if (leadership !== undefined) {
      assert.ok(host.isLeader && leadership.term === term && !leadership.signal.aborted)
      if (!this.#leaderships.some((ledTerm) => ledTerm.term === term))
        this.#leaderships.push(leadership)
    }
    for (const ledTerm of this.#leaderships) assert.ok(!ledTerm.isHeld || ledTerm.term === term)
  }

  #hearWhatWasMade(): void {
    const { noticed } = this.apart.pair
    for (const notice of noticed.slice(this.#noticed)) {
      if (notice.type !== 'applied') continue
      for (const { type, path } of notice.batch.changes) if (type === 'create') this.#made.add(path)
    }
    this.#noticed = noticed.length
  }

  #signal(): AbortSignal {
    const controller = new AbortController()
    if (this.below(2) === 0) this.#signals.push(controller)
    return controller.signal
  }

  async #create(): Promise<void> {
    const { peer, pair } = this.apart
    const path = `/p/${this.#outcomes.size}`
    this.#outcomes.set(path, undefined)
    const ephemeral = this.below(2) === 0
    const value = new Uint8Array(this.below(300))
    try {
      await peer.state.create(path, value, { ephemeral, signal: this.#signal() })
    } catch (error) {
      if (!(error instanceof OperationAbandonedError)) throw error
      const { outcome } = error
      void error.settled.then((known) => {
        this.#outcomes.set(path, outcome === 'unknown' || outcome === known ? known : undefined)
      })
      return
    }
    this.#outcomes.set(path, 'applied')
    assert.ok(peer.state.local.get(path) !== undefined, 'own writes are seen')
    if (!ephemeral || !peer.state.session.isHeld) return
    // The session may have ended in the worker by now, but no later session takes its place.
    const { tree, session } = pair.host.cluster.state
    assert.equal(tree.get(path)?.owner, session?.handle)
  }

  async #read(): Promise<void> {
    const { peer, pair } = this.apart
    const { revision } = pair.host.cluster.state.tree
    this.#reads++
    try {
      const { cursor } = await peer.state.children('/p', { signal: this.#signal() })
      assert.ok(cursor.revision >= revision, 'the read reflects all earlier acknowledged writes')
    } catch (error) {
      if (!(error instanceof DOMException)) throw error
    } finally {
      this.#reads--
    }
  }

  /** Resumes where the previous watch stopped. */
  async #watch(): Promise<void> {
    void this.#watching?.return?.()
    const from = this.#cursor ?? 'snapshot'
    this.#watching = this.apart.peer.state.watch('/', { recursive: true, from })
    for await (const batch of this.#watching) this.#hear(batch)
  }

  #hear(batch: WatchBatch): void {
    const { revision } = batch.cursor
    const before = this.#cursor?.revision ?? 0
    this.#cursor = batch.cursor
    if (batch.type === 'resync') {
      assert.ok(revision >= before)
      this.#seen = new Map(batch.entries.map((key) => [key.path, key.revision]))
      return
    }
    assert.ok(revision > before, 'each change is delivered once')
    for (const { type, path } of batch.changes) {
      assert.equal(this.#seen.has(path), type !== 'create', `${type} of ${path}`)
      if (type === 'delete') this.#seen.delete(path)
      else this.#seen.set(path, revision)
    }
  }
}

describe('an application whose peer is in another thread', () => {
  it('holds nothing that has ended and misses no change, however late messages arrive', async () => {
    for (let seed = 1; seed <= seeds; seed++) {
      const application = new Application(seed)
      application.apart.pair.pass(1_500)
      for (let step = 0; step < steps; step++) await application.step()
      await application.end()
    }
  })
})
