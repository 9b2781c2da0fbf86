/** A gateway on a single copy that commits every operation when the test lets it. */
import { createHash } from 'node:crypto'
import { defaultLimits, type Operation, StateCopy } from '@quorate/replicated-state'
import type { GatewayInput, GatewayOptions, Origin, PeerCommand } from '../../src/contract.ts'
import { Gateway } from '../../src/gateway.ts'
import { FrameSplitter, JuteReader, JuteWriter, opcodes } from '../../src/index.ts'

export type Writing = (out: JuteWriter) => unknown

export function frameOf(write: Writing): Uint8Array {
  const out = new JuteWriter()
  out.frame(() => write(out))
  return out.take()
}

export const handshake = frameOf((out) =>
  out.int(0).long(0n).int(6_000).long(0n).buffer(new Uint8Array(16)),
)

/** A handshake that resumes a session, with a password that no session has. */
export function resume(sessionId: bigint): Uint8Array {
  const password = new Uint8Array(16).fill(0xee)
  return frameOf((out) => out.int(0).long(0n).int(6_000).long(sessionId).buffer(password))
}

export function create(path: string, data = '', mode = 0): Writing {
  return (out) => out.text(path).text(data).int(1).int(31).text('world').text('anyone').int(mode)
}

export class Socket {
  readonly received = new FrameSplitter()
  receivedBytes = 0
  closed: string | undefined
  isPaused = false
  /** Whether the client takes what is written to it. */
  isReading = true
  readonly #bench: Bench
  readonly #id: number

  constructor(bench: Bench, id: number) {
    this.#bench = bench
    this.#id = id
  }

  send(bytes: Uint8Array): void {
    this.#bench.input({ type: 'received', connection: this.#id, bytes })
  }

  leave(): void {
    this.#bench.input({ type: 'disconnected', connection: this.#id })
  }

  request(opcode: number, write: Writing = () => {}): void {
    this.send(frameOf((out) => write(out.int(1).int(opcode))))
  }

  /** Takes the error codes of the replies so far. An event counts as 0. */
  errors(): number[] {
    const errors: number[] = []
    for (let frame = this.received.next(2 ** 30); frame; frame = this.received.next(2 ** 30)) {
      errors.push(new JuteReader(frame.subarray(12)).int())
    }
    return errors
  }
}

export class Bench {
  storeBytes = defaultLimits.storeBytes
  /** A change reaches the copy with `configure`. */
  readonly limits = { ...defaultLimits }
  readonly copy = new StateCopy(undefined, () => ({
    ...this.limits,
    storeBytes: this.storeBytes,
    hasReserve: true,
  }))
  now = 0
  /** While false, commands wait. */
  hasQuorum = true
  /** The next operation is refused before it reaches the log. */
  isOverloaded = false
  refusesReads = false
  lacksDiskSpace = false
  /** The refused clients, as `ip refusal`. */
  readonly refusals: string[] = []
  /** What the gateway has said about requests that are too large. */
  readonly excesses: string[] = []
  readonly timing = { driftBound: 0.01 }
  /** The other voters that are alive, and how many entries each lacks. */
  readonly followers = new Map<string, number>()
  /** Called after each flush. */
  onTurn = (): void => {}
  readonly #gateway: Gateway
  readonly #sockets: Socket[] = []
  readonly #inputs: GatewayInput[] = []
  readonly #commands: PeerCommand[] = []
  #lastId = 0
  #isCollecting = false

  constructor(settings: Partial<GatewayOptions> = {}) {
    const session = { peer: 'a', boot: { counter: 1, nonce: 'n' }, number: 1 }
    this.copy.apply({ type: 'open-session', term: 1, session })
    const leading = { lagOf: (peer: string) => this.followers.get(peer) }
    const cluster = {
      state: { replica: this.copy, committedVoters: ['a', 'b', 'c'], leading },
      membership: {
        get: (peer: string) => ({ status: this.followers.has(peer) ? 'alive' : 'dead' }),
      },
      limits: this.limits,
      election: { role: 'leader', leader: 'a' },
      settings: {
        minDriftBound: 0.01,
        timing: this.timing,
      },
    }
    this.#gateway = new Gateway({
      digests: [],
      minSessionTimeoutMs: 4_000,
      maxSessionTimeoutMs: 40_000,
      maxConnections: 10,
      ...settings,
      peer: { cluster, isSessionHeld: true },
      crypto: {
        randomBytes: (count) => new Uint8Array(count).fill(this.#lastId),
        hash: (algorithm, bytes) => createHash(algorithm).update(bytes).digest('base64'),
        md5: (bytes) => createHash('md5').update(bytes).digest(),
        isEqual: (one, other) => one === other,
      },
      lacksDiskSpace: () => this.lacksDiskSpace,
      wall: () => 1_700_000_000_000 + this.now,
      nextId: () => ++this.#lastId,
    })
  }

  /** Opens a connection without a handshake. */
  open(origin: Partial<Origin> = {}): Socket {
    const socket = new Socket(this, this.#sockets.length)
    this.#sockets.push(socket)
    this.input({
      type: 'connected',
      connection: this.#sockets.length - 1,
      ip: '127.0.0.1',
      ...origin,
    })
    return socket
  }

  connect(origin: Partial<Origin> = {}): Socket {
    const socket = this.open(origin)
    socket.send(handshake)
    socket.received.next(1_000)
    return socket
  }

  /** Applies an operation of a native caller. */
  operate(operation: Operation): void {
    for (const input of this.#operate(++this.#lastId, operation)) this.input(input)
  }

  /** Lets time pass, while these clients ping. */
  pass(forMs: number, ...pinging: Socket[]): void {
    for (const until = this.now + forMs; this.now < until;) {
      this.now += 50
      this.input({ type: 'tick' })
      for (const socket of pinging) socket.request(opcodes.ping)
    }
  }

  /** Delivers all inputs of `send` before the next flush, as one event-loop iteration would. */
  together(send: () => void): void {
    this.#isCollecting = true
    send()
    this.#isCollecting = false
    this.input({ type: 'resumed', lostMs: 0 })
  }

  /** Delivers the input and everything that follows from it. */
  input(first: GatewayInput): void {
    this.#inputs.push(first)
    if (!this.#isCollecting) this.#deliver()
  }

  #deliver(): void {
    this.#isCollecting = true
    try {
      this.#deliverAll()
    } finally {
      this.#isCollecting = false
    }
  }

  #deliverAll(): void {
    for (let input = this.#inputs.shift(); input; input = this.#inputs.shift()) {
      for (const effect of this.#gateway.step(input, this.now)) {
        if (effect.type === 'wake') this.#inputs.push({ type: 'flush' })
        if (effect.type === 'command') this.#commands.push(effect.command)
        if (effect.type === 'refused') this.refusals.push(`${effect.ip} ${effect.refusal}`)
        if (effect.type === 'refused' && effect.excess) this.excesses.push(effect.excess.text)
        if (!('connection' in effect)) continue
        const { connection } = effect
        const socket = this.#sockets[connection] as Socket
        if (effect.type === 'close') socket.closed = effect.reason
        else if (effect.type === 'pause') socket.isPaused = effect.isPaused
        else {
          const count = effect.bytes.length
          socket.received.push(effect.bytes)
          socket.receivedBytes += count
          if (socket.isReading) this.#inputs.push({ type: 'written', connection, count })
        }
      }
      if (input.type === 'flush') this.onTurn()
      // The peer delivers all notices of a step before the next flush.
      if (this.hasQuorum)
        this.#inputs.unshift(...this.#commands.splice(0).flatMap((each) => this.#perform(each)))
    }
  }

  /** Applies `storeBytes` to the copy. */
  configure(): void {
    const configuration = { foundingId: 'f', voters: ['a'], seats: 1, settings: new Uint8Array() }
    this.copy.apply({ type: 'configuration', term: 1, configuration })
  }

  #perform(command: PeerCommand): GatewayInput[] {
    if (command.type === 'renew-leases') return [{ ...command, type: 'leases-renewed' }]
    if (command.type === 'read')
      return [{ type: this.refusesReads ? 'read-refused' : 'readable', id: command.id }]
    if (command.type !== 'operate') return []
    return command.operations.flatMap(({ id, operation }) => this.#operate(id, operation))
  }

  #operate(id: number, operation: Operation): GatewayInput[] {
    if (this.isOverloaded) {
      this.isOverloaded = false
      return [{ type: 'result', id, result: { ok: false, notApplied: true, reason: 'overloaded' } }]
    }
    const session = this.copy.sessions.get(1)
    const acknowledged = session?.applied ?? 0
    const sequence = acknowledged + 1
    const batch = this.copy.apply({
      type: 'operation',
      term: 1,
      session: 1,
      sequence,
      acknowledged,
      operation,
    })
    const outcome = session?.outcome(sequence)
    if (!outcome?.ok) throw new Error('the gateway submitted an invalid operation')
    const applied = batch === undefined ? [] : [{ type: 'applied', batch } as const]
    return [
      ...applied,
      ...this.copy.takeLeaseEvents(),
      { type: 'result', id, result: { ...outcome, keys: [] } },
    ]
  }
}
