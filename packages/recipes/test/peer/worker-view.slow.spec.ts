/** A worker looks for changes only after news. This also looks after every step, and must find none. */
import assert from 'node:assert/strict'
import {
  type PlainView,
  plainViewOf,
  type ReporterOptions,
  UpdateReporter,
} from '@quorate/peer/internal'
import { type RunKind, runSeed } from '@quorate/simulator'

type Host = ReporterOptions['host']

describe("the view that a worker reports under the simulator's faults", () => {
  const runs = [
    ['classic', 2],
    ['auto', 2],
    ['auto', 4],
  ] as const
  for (const [kind, seed] of runs) {
    it(`is current after every step (${kind}, seed ${seed})`, () => {
      const { steps, flushes } = check(kind, seed)
      assert.ok(flushes < steps, 'every step looked for changes')
    })
  }

  it('fails this check if the worker misses news', () => {
    const withoutNews = ({ cluster }: Host): Host => ({
      cluster: new Proxy(cluster, {
        get: (_, name) => (name === 'newsCount' ? 0 : Reflect.get(cluster, name)),
      }),
    })
    assert.throws(() => check('classic', 1, withoutNews), { operator: 'deepStrictEqual' })
  })
})

function check(kind: RunKind, seed: number, mutate = (host: Host) => host) {
  const workers = new WeakMap<Host, CheckedWorker>()
  const counts = { steps: 0, flushes: 0 }
  const { broken } = runSeed(seed, {
    kind,
    observer: {
      onStart: ({ host }) => workers.set(host, new CheckedWorker(mutate(host))),
      // Other notices are left out, because the flush that each causes could hide a missed one.
      onNotice: ({ host }, notice) => {
        if (notice.type === 'abandoned') workers.get(host)?.reporter.notice(notice)
      },
      onStep: ({ host }) => {
        counts.steps++
        if (workers.get(host)?.step()) counts.flushes++
      },
    },
  })
  assert.equal(broken, undefined)
  return counts
}

class CheckedWorker {
  readonly reporter: UpdateReporter
  readonly #host: Host
  readonly #soon: (() => void)[] = []
  #view: PlainView | undefined
  #posts = 0

  constructor(host: Host) {
    this.#host = host
    this.reporter = new UpdateReporter({
      host,
      post: (message) => {
        this.#posts++
        if (message.type === 'update') this.#view = structuredClone(message.view) ?? this.#view
        this.#soon.push(() => this.reporter.taken(message.size))
      },
      // The clock stands still, so that statistics cause no flush either.
      clock: { now: () => 0, soon: (callback) => this.#soon.push(callback) },
      counters: {},
    })
  }

  /** Returns whether the reporter asked for a flush. */
  step(): boolean {
    this.reporter.stepped()
    const hasAsked = this.#soon.length > 0
    while (this.#soon.length > 0) this.#soon.shift()?.()
    assert.deepEqual(this.#view, plainViewOf(this.#host.cluster))
    const posts = this.#posts
    this.reporter.flush()
    assert.equal(this.#posts, posts, 'entries, members or a configuration were left unsent')
    return hasAsked
  }
}
