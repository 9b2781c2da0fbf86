import assert from 'node:assert/strict'
import type { ClusterNotice } from '@quorate/cluster/internal/contract/cluster.ts'
import { Host } from '@quorate/cluster/internal/host.ts'
import { encodeSettings } from '@quorate/cluster/internal/settings/settings.ts'
import { decodeFrame, encodeFrame, type Part } from '@quorate/cluster/internal/wire/frame.ts'
import {
  decodeElectionMessage,
  type ElectionMessage,
  encodeBootstrapRecord,
  encodeElectionMessage,
} from '@quorate/election'
import { lanTiming, type NetworkInput, type Ports, seededRandom } from '@quorate/kernel'
import { decode, encode } from '@quorate/replicated-state'
import { ViewDifference } from '../../src/worker/view-difference.ts'

const clusterId = '00112233445566778899aabbccddeeff'
const voters = ['a', 'b', 'c']
const address = '127.0.0.1:7000'

/** The host of voter a, on ports that the test drives manually. Voter b agrees to everything. */
class Bench {
  readonly host: Host
  readonly notices: ClusterNotice[] = []
  now = 0
  wall = 1_000_000
  /** Whether b answers at once. Otherwise its answers are queued. */
  answers = true
  /** The error that the next write fails with. */
  failure: Error | undefined
  /** The error that storage throws synchronously on the next write. */
  refusal: Error | undefined
  writes = 0
  readonly #waiting: Part[] = []
  readonly #soon: (() => void)[] = []
  #timer: { readonly at: number; readonly callback: () => void } | undefined
  #handle: (input: NetworkInput) => void = () => assert.fail('not open')

  constructor() {
    this.host = new Host(
      this.#ports(),
      { cluster: 'x', name: 'a', timing: lanTiming, bootstrap: { expect: 3 } },
      (notice) => this.notices.push(notice),
    )
    this.host.start()
    this.#handle({ type: 'link-opened', peer: 'b', address })
  }

  /** A host that leads and holds a session. */
  static leader(): Bench {
    const bench = new Bench()
    bench.pass(1_000)
    assert.equal(bench.host.isLeader, true)
    assert.equal(bench.host.isSessionHeld, true)
    return bench
  }

  /** Advances both clocks and fires timers. */
  pass(ms: number): void {
    for (let i = 0; i < ms; i++) {
      this.now++
      this.wall++
      const timer = this.#timer
      if (timer !== undefined && timer.at <= this.now) {
        this.#timer = undefined
        timer.callback()
      }
      this.turn()
    }
  }

  /** Advances both clocks without running anything. */
  jump(ms: number): void {
    this.now += ms
    this.wall += ms
  }

  /** Runs the `soon` callbacks, and lets b answer its messages. */
  turn(): void {
    for (const callback of this.#soon.splice(0)) callback()
    if (!this.answers || this.#waiting.length === 0) return
    const parts = this.#waiting.splice(0)
    this.#handle({
      type: 'frame',
      from: 'b',
      bytes: encodeFrame({ clusterId, bootCounter: 1, parts }),
    })
  }

  reported(type: 'role' | 'session'): string[] {
    return this.notices.flatMap((notice) => {
      if (notice.type === 'role' && type === 'role') return [notice.role]
      return notice.type === 'session' && type === 'session' ? [notice.status] : []
    })
  }

  #ports(): Ports {
    const initialVoters = { algorithm: 'bully', voters: 5, isDurable: true } as const
    const settings = encodeSettings({ timing: lanTiming, ...initialVoters })
    const proposal = { id: clusterId, voters, settings }
    const founding = encodeBootstrapRecord({ state: 'installed', proposal, abandoned: [] })
    const nothing = () => {}
    return {
      id: 'a',
      boot: { counter: 1, nonce: 'n' },
      address,
      clock: {
        now: () => this.now,
        wall: () => this.wall,
        soon: (callback) => this.#soon.push(callback),
        setTimer: (at, callback) => {
          this.#timer = { at, callback }
          return () => {
            this.#timer = undefined
          }
        },
      },
      random: seededRandom(1),
      datagrams: { send: nothing },
      streams: {
        connect: nothing,
        disconnect: nothing,
        verify: nothing,
        send: (to: string, bytes: Uint8Array) => {
          for (const part of decodeFrame(bytes)?.parts ?? []) if (to === 'b') this.#answer(part)
        },
      },
      storage: {
        isDurable: true,
        write: (_records, done) => {
          if (this.refusal !== undefined) throw this.refusal
          this.writes++
          this.#soon.push(() => done(this.failure))
        },
      },
      stored: { values: new Map([['founding', founding]]), entries: [], firstIndex: 1 },
      open: (handle) => {
        this.#handle = handle
      },
      close: () => Promise.resolve(),
    } as Ports
  }

  #answer({ kind, message: bytes }: Part): void {
    if (kind === 'election') {
      const answer = yesTo(decodeElectionMessage(bytes) as ElectionMessage)
      if (answer !== undefined) this.#waiting.push({ kind, message: encodeElectionMessage(answer) })
    } else if (kind === 'state') {
      const message = decode(bytes)
      if (message?.type !== 'append') return
      const { term, cluster, previousIndex, entries } = message
      const index = previousIndex + entries.length
      const ack = { type: 'append-ack', index, persisted: index, commit: 0 } as const
      this.#waiting.push({ kind, message: encode({ ...ack, term, cluster }) })
    }
  }
}

function yesTo(message: ElectionMessage): ElectionMessage | undefined {
  const { term } = message
  switch (message.type) {
    case 'ask':
      return { type: 'answer', term, outranks: false }
    case 'pre-vote-request':
      return { type: 'pre-vote', term, granted: true }
    case 'vote-request':
      return { type: 'vote', term, granted: true }
    case 'beat':
      return { type: 'beat-ack', term, round: message.round }
    default:
      return undefined
  }
}

describe('host', () => {
  it('reports its lease and session as held, by its clocks', () => {
    const { host, now } = Bench.leader()
    const { election, state } = host.cluster
    assert.equal(host.leaseUntil, election.leaseUntil)
    assert.equal(host.sessionDeadline, state.session?.deadline)
    assert.ok(election.leaseUntil > now)
  })

  it('loses both once their deadlines pass on the monotonic clock', () => {
    const bench = Bench.leader()
    const { host } = bench
    bench.answers = false
    const { leaseUntil, sessionDeadline } = host
    bench.now = leaseUntil ?? 0
    assert.equal(host.isLeader, false)
    assert.equal(host.isSessionHeld, true)
    bench.now = sessionDeadline ?? 0
    assert.equal(host.isSessionHeld, false)
  })

  it('stops leading and shortens its session after a suspension, before the machine knows', () => {
    const bench = Bench.leader()
    const { host } = bench
    const deadline = host.sessionDeadline ?? 0
    bench.wall += 100
    const lostMs = host.unseenMs
    // Minus the possible clock drift since the last step.
    assert.ok(lostMs > 98 && lostMs <= 100, `${lostMs}`)
    assert.equal(host.cluster.election.isLeader(bench.now), true, 'the machine does not know yet')
    assert.equal(host.isLeader, false)
    assert.equal(host.leaseUntil, undefined)
    assert.equal(host.isSessionHeld, true)
    assert.equal(host.sessionDeadline, deadline - lostMs)
    assert.deepEqual(bench.reported('role').at(-1), 'leader')
  })

  it('reports a suspension to the machine with the next input, and its answers stay the same', () => {
    const bench = Bench.leader()
    const { host } = bench
    const deadline = host.sessionDeadline ?? 0
    bench.answers = false
    bench.wall += 100
    const lostMs = host.unseenMs
    host.dispatch({ type: 'read', id: 1 })
    assert.equal(host.unseenMs, 0)
    assert.equal(host.isLeader, false)
    assert.equal(host.sessionDeadline, deadline - lostMs)
    assert.ok(bench.reported('role').includes('follower'))
    const marks = bench.notices.flatMap((notice) => (notice.type === 'mark' ? [notice.mark] : []))
    assert.equal(marks.filter((mark) => mark === 'suspension-noticed').length, 1)
  })

  it('reports a session that expired during a suspension as ended', () => {
    const bench = Bench.leader()
    const { host } = bench
    bench.wall += lanTiming.sessionTimeoutMs
    assert.equal(host.isSessionHeld, false)
    host.dispatch({ type: 'read', id: 1 })
    assert.equal(bench.reported('session').at(-1), 'expired')
    assert.equal(host.sessionDeadline, undefined)
    bench.pass(2_000)
    assert.equal(host.isLeader, true, 'it is re-elected')
    assert.equal(host.isSessionHeld, true, 'and has another session')
  })

  it('subtracts a gap shorter than a suspension from its deadlines, and keeps leading', () => {
    const bench = Bench.leader()
    const { host } = bench
    bench.answers = false
    const leaseUntil = host.leaseUntil ?? 0
    bench.wall += 20
    assert.ok((host.leaseUntil ?? 0) < leaseUntil - 18)
    bench.jump(leaseUntil - 21 - bench.now)
    assert.equal(host.isLeader, true)
    bench.jump(11)
    assert.equal(host.isLeader, false, '10 ms before its end by the monotonic clock')
  })

  it('stops after a failed write, and sends nothing that depended on the write', () => {
    const bench = Bench.leader()
    const { host, notices } = bench
    const { commitIndex } = host.cluster.state
    const before = bench.writes
    bench.failure = new Error('no space left')
    for (const id of [1, 2]) {
      const value = new Uint8Array(0)
      const operation = { type: 'set', path: `/${id}`, value } as const
      host.dispatch({ type: 'operate', operations: [{ id, operation }] })
      bench.turn()
    }
    bench.pass(500)
    const fatal = notices.filter((notice) => notice.type === 'fatal')
    assert.deepEqual(fatal, [{ type: 'fatal', error: bench.failure }])
    assert.equal(notices.at(-1), fatal[0], 'the fatal notice is the last one')
    assert.equal(bench.writes, before + 1)
    assert.equal(host.cluster.state.commitIndex, commitIndex)
    assert.ok(!notices.some((notice) => notice.type === 'result'))
  })

  it('keeps watches level with the state at every moment', () => {
    const bench = Bench.leader()
    const { state, watches } = bench.host.cluster
    const from = { path: '/a', recursive: false, from: 'now' } as const
    const watch = watches.watch(from, () => state.tree.entries('/a', false))
    let reported = 0
    for (let id = 1; id <= 20; id++) {
      const operation = { type: 'set', path: '/a', value: new Uint8Array(0) } as const
      bench.host.dispatch({ type: 'operate', operations: [{ id, operation }] })
      bench.pass(1)
      while (watch.take() !== undefined) reported++
      assert.equal(reported, state.tree.get('/a')?.version ?? 0)
    }
    assert.ok(reported > 10)
  })

  it('exposes the epoch of a recovery only once it is persisted, since a crash would reuse it', () => {
    const bench = Bench.leader()
    const { host } = bench
    const difference = new ViewDifference(host.cluster)
    difference.takeConfiguration()
    bench.answers = false
    bench.pass(2_000)
    assert.equal(host.cluster.election.leader, undefined)
    const recovered = 'e'.repeat(32)
    host.dispatch({ type: 'recover', clusterId: recovered })
    assert.equal(host.cluster.state.configuration?.epoch, 2)
    const { cluster, epoch } = host.cluster.watches.cursor
    assert.deepEqual([cluster, epoch], [clusterId, 1])
    assert.equal(
      difference.takeConfiguration(),
      undefined,
      'the main thread does not receive it either',
    )
    bench.pass(1_000)
    assert.deepEqual(host.cluster.watches.cursor.epoch, 2)
    assert.equal(difference.takeConfiguration()?.foundingId, recovered)
  })

  it('batches the writes that are queued during a write', () => {
    const bench = Bench.leader()
    const before = bench.writes
    for (let id = 1; id <= 20; id++) {
      const operation = { type: 'set', path: `/${id}`, value: new Uint8Array(0) } as const
      bench.host.dispatch({ type: 'operate', operations: [{ id, operation }] })
    }
    bench.pass(20)
    const results = bench.notices.filter(({ type }) => type === 'result')
    assert.equal(results.length, 20)
    // The last of them waited for a message in flight.
    assert.ok(bench.writes <= before + 3, `${bench.writes - before} writes`)
  })

  it('stops only itself if storage throws on a write, even one queued behind another', () => {
    const bench = Bench.leader()
    for (const id of [1, 2]) {
      const operation = { type: 'set', path: `/${id}`, value: new Uint8Array(0) } as const
      bench.host.dispatch({ type: 'operate', operations: [{ id, operation }] })
    }
    bench.refusal = new RangeError('Array buffer allocation failed')
    // The first write completes, and the second is passed to storage.
    bench.turn()
    assert.deepEqual(bench.notices.at(-1), { type: 'fatal', error: bench.refusal })
  })

  it('writes nothing after it has stopped', () => {
    const bench = Bench.leader()
    const before = bench.writes
    const value = new Uint8Array(0)
    const operate = (id: number) => {
      const operation = { type: 'set', path: `/${id}`, value } as const
      bench.host.dispatch({ type: 'operate', operations: [{ id, operation }] })
    }
    operate(1)
    operate(2)
    assert.equal(bench.writes, before + 1, 'the second waits for the first')
    bench.host.stop()
    bench.turn()
    assert.equal(bench.writes, before + 1)
  })
})
