/**
 * The worker side and the main side of one peer, in a single thread that the test drives: the host
 * of a sole voter on no-op ports, its reporter, and the receiver.
 */
import assert from 'node:assert/strict'
import { isDeepStrictEqual } from 'node:util'
import { type ClusterCommand, type ClusterNotice, type Holding, Host } from '@quorate/cluster'
import { encodeSettings } from '@quorate/cluster/internal/settings/settings.ts'
import { encodeBootstrapRecord } from '@quorate/election'
import { lanTiming, type Ports, seededRandom, suspensionMs } from '@quorate/kernel'
import type { KeyValue } from '@quorate/replicated-state'
import type { HostNotice, PeerHost } from '../../../src/contract/peer-host.ts'
import { Peer } from '../../../src/peer.ts'
import { stderrLogger } from '../../../src/reporting/stderr-logger.ts'
import { Receiver } from '../../../src/worker/main/receiver.ts'
import type { SnapshotPart, Update } from '../../../src/worker/messages.ts'
import { type ReporterBounds, UpdateReporter } from '../../../src/worker/reporter.ts'

const clusterId = '00112233445566778899aabbccddeeff'

export class Pair {
  readonly host: Host
  readonly reporter: UpdateReporter
  readonly receiver: Receiver
  /** The notices that the host emitted, and those that the receiver delivered. */
  readonly noticed: ClusterNotice[] = []
  readonly delivered: HostNotice[] = []
  /** The lease state after the last step. */
  holding: Holding | undefined
  /** Notices that were emitted before the lease state was updated. */
  readonly hasty: ClusterNotice[] = []
  /** Called before each notice is delivered. */
  onDeliver: ((notice: HostNotice) => void) | undefined
  onEcho: ((number: number) => void) | undefined
  /** Sent, and not received yet. */
  readonly sent: (Update | SnapshotPart)[] = []
  now = 0
  #lostMs = 0
  readonly #soon: (() => void)[] = []
  #timer: { readonly at: number; readonly callback: () => void } | undefined
  #operations = 0

  constructor(bounds?: ReporterBounds) {
    const soon = (callback: () => void) => this.#soon.push(callback)
    this.host = new Host(
      this.#ports(),
      {
        cluster: 'x',
        name: 'a',
        timing: lanTiming,
        bootstrap: { expect: 1 },
        compaction: { keptEntries: 32, keptBytes: 2 ** 26 },
      },
      (notice) => {
        this.noticed.push(notice)
        if (!isDeepStrictEqual(this.holding, this.host.holding)) this.hasty.push(notice)
        if (notice.type === 'fatal') throw notice.error
        this.reporter.notice(notice)
      },
      () => {
        this.holding = this.host.holding
        this.reporter.stepped()
      },
    )
    this.reporter = new UpdateReporter({
      host: this.host,
      post: (message, transfer) =>
        this.sent.push(structuredClone(message, { transfer: [...transfer] })),
      clock: { now: () => this.now, soon },
      counters: { framesIn: 3 },
      ...(bounds === undefined ? {} : { bounds }),
    })
    this.receiver = new Receiver({
      notify: (notice) => {
        this.onDeliver?.(notice)
        this.delivered.push(notice)
      },
      warn: () => {},
      holding: () => this.host.holding,
      echoed: (number) => this.onEcho?.(number),
      taken: (size) => this.reporter.taken(size),
      reportEveryBytes: 1_024,
      clock: { now: () => this.now, soon },
    })
    this.host.start()
  }

  /** The peer leads and has a session, and the main thread knows both. */
  static begun(bounds?: ReporterBounds): Pair {
    const pair = new Pair(bounds)
    pair.pass(2_000)
    assert.equal(pair.host.isLeader, true)
    pair.deliver()
    assert.equal(pair.receiver.reported.session?.status, 'opened')
    return pair
  }

  /**
   * The application's peer, in the main thread. Its commands are dispatched at once, unless `own`
   * overrides that.
   */
  peer(own: Partial<Pick<PeerHost, 'clock' | 'dispatch' | 'answered'>> = {}): Peer {
    const { receiver, host } = this
    const holding = () => this.holding
    const isLeader = () => {
      const { term, leaseUntil = 0 } = this.holding ?? {}
      const isHeld = host.unseenMs <= suspensionMs && this.now + host.unseenMs < leaseUntil
      return term !== undefined && term === receiver.reported.ledTerm && isHeld
    }
    const hostFactory = {
      id: 'a',
      name: 'a',
      address: 'x',
      clock: {
        now: () => this.now,
        wall: () => this.now,
        soon: (callback: () => void) => this.#soon.push(callback),
        setTimer: () => () => {},
      },
      isDurable: false,
      counters: {},
      cluster: receiver.cluster,
      get isLeader() {
        return isLeader()
      },
      leaseUntil: undefined,
      sessionUntil: (number: number) =>
        number === holding()?.session ? (holding()?.sessionUntil ?? 0) - host.unseenMs : undefined,
      start: () => {},
      dispatch: (command: ClusterCommand) => host.dispatch(command),
      isFull: () => false,
      answered: () => undefined,
      openGateway: () => Promise.reject(new Error('this host has no sockets')),
      rotateSecret: () => {},
      stop: () => {},
      close: () => Promise.resolve(),
    }
    const settings = { cluster: 'x', timing: lanTiming, logger: stderrLogger }
    return new Peer((notify) => {
      this.onDeliver = notify
      return Object.assign(hostFactory, own)
    }, settings)
  }

  /** Advances the clock and fires timers. */
  pass(ms: number): void {
    for (let i = 0; i < ms; i++) {
      this.now++
      const timer = this.#timer
      if (timer !== undefined && timer.at <= this.now) {
        this.#timer = undefined
        timer.callback()
      }
      this.turn()
    }
  }

  /** Simulates a system suspension, during which the monotonic clock stops. */
  suspend(ms: number): void {
    this.#lostMs += ms
  }

  turn(): void {
    for (const callback of this.#soon.splice(0)) callback()
  }

  /** Lets the main thread process messages until both sides are idle. */
  deliver(): void {
    for (let idle = 0; idle < 3; idle++) {
      for (let sent = this.sent.shift(); sent !== undefined; sent = this.sent.shift()) {
        idle = 0
        this.receiver.receive(sent)
        this.turn()
      }
      this.turn()
    }
  }

  /** The state of a main thread that connects to this host only now. */
  newlyReceived(): Receiver['cluster'] {
    const soon: (() => void)[] = []
    const receiver = new Receiver({
      notify: () => {},
      warn: () => {},
      holding: () => this.host.holding,
      echoed: () => {},
      taken: () => {},
      clock: { now: () => this.now, soon: (callback) => soon.push(callback) },
    })
    const reporter = new UpdateReporter({
      host: this.host,
      post: (message) => receiver.receive(structuredClone(message)),
      clock: { now: () => this.now, soon: (callback) => soon.push(callback) },
      counters: {},
    })
    reporter.flush()
    for (let next = soon.shift(); next !== undefined; next = soon.shift()) next()
    return receiver.cluster
  }

  set(path: string, size = 1): number {
    const id = this.ask(path, size)
    this.turn()
    return id
  }

  /** Like `set`, but in the same iteration as other writes. */
  ask(path: string, size: number): number {
    const id = ++this.#operations
    const operation = { type: 'set', path, value: new Uint8Array(size) } as const
    this.host.dispatch({ type: 'operate', operations: [{ id, operation }] })
    return id
  }

  /** All keys with their revisions, from the worker's replica and from the main thread's. */
  keys(): { readonly worker: readonly KeyValue[]; readonly main: readonly KeyValue[] } {
    return {
      worker: this.host.cluster.state.tree.entries('/', true).entries,
      main: this.receiver.cluster.state.tree.entries('/', true).entries,
    }
  }

  #ports(): Ports {
    const initialVoters = { algorithm: 'bully', voters: 1, isDurable: false } as const
    const settings = encodeSettings({ timing: lanTiming, ...initialVoters })
    const proposal = { id: clusterId, voters: ['a'], settings }
    const founding = encodeBootstrapRecord({ state: 'installed', proposal, abandoned: [] })
    const nothing = () => {}
    return {
      id: 'a',
      boot: { counter: 1, nonce: 'n' },
      address: '127.0.0.1:7000',
      clock: {
        now: () => this.now,
        wall: () => this.now + this.#lostMs,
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
      streams: { connect: nothing, disconnect: nothing, verify: nothing, send: nothing },
      storage: { isDurable: false, write: (_records, done) => this.#soon.push(() => done()) },
      stored: { values: new Map([['founding', founding]]), entries: [], firstIndex: 1 },
      open: nothing,
      close: () => Promise.resolve(),
    }
  }
}
