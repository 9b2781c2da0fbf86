/**
 * One namespace's adapter: each call runs here and, as a command, on the other replicas.
 *
 * The library's `ClusterAdapter` is not used, because it swallows errors, delays local clients until an
 * event is published, and waits for the acknowledgements of dead replicas.
 */
import type { Adapter, BroadcastFlags, BroadcastOptions as Options } from 'socket.io-adapter'
import type { Replicas, Reply } from './replicas.ts'

type Kind = 'emit' | 'join' | 'leave' | 'disconnect' | 'fetch' | 'server'
type Command = [
  kind: Kind,
  value: never,
  rooms?: string[],
  except?: string[],
  flags?: BroadcastFlags,
]
type Packet = { id?: number }

/** As in Socket.IO's own adapters. */
const defaultTimeoutMs = 5_000
const socketsPerAnswer = 100

const timeoutOf = ({ flags }: Options) => flags?.timeout || defaultTimeoutMs
const commandOf = (
  kind: Kind,
  value: unknown,
  { rooms, except = new Set(), flags = {} }: Options,
) => [kind, value, [...rooms], [...except], flags]

export function replicated(
  Base: typeof Adapter,
): new (
  nsp: { name: string },
  replicas: Replicas,
) => Adapter {
  return class QuorateAdapter extends Base {
    readonly #replicas: Replicas

    constructor(nsp: { name: string }, replicas: Replicas) {
      super(nsp)
      this.#replicas = replicas
      this.close = replicas.add(nsp.name, (command, reply) => this.#run(command, reply))
    }

    override addAll(id: string, rooms: Set<string>) {
      this.#replicas.warnIfRemoved(this.nsp)
      return super.addAll(id, rooms)
    }

    override async serverCount() {
      return 1 + this.#replicas.others().length
    }

    override broadcast(packet: Packet, options: Options) {
      this.#tell('emit', pack(this.nsp, packet), options)
      super.broadcast(packet, options)
    }

    /** A replica's clients are counted after their acknowledgements, so that a dead one owes none. */
    override broadcastWithAck(
      packet: Packet,
      options: Options,
      onReplica: (count: number) => void,
      onAck: (value: unknown) => void,
    ) {
      // Without this server's count, a single socket's missing answer is a timeout and no success.
      const isSingle = options.flags !== undefined && 'expectSingleResponse' in options.flags
      let ownCount = 0
      const onOwn = (count: number) => {
        ownCount = count
        if (!isSingle) onReplica(count)
      }
      const onValue = (value: unknown) => {
        onAck(value)
        if (isSingle) onReplica(ownCount)
      }
      const command = commandOf('emit', pack(this.nsp, packet), options)
      // Socket.IO expects a count from every server, even for a local event.
      if (options.flags?.local) for (const _ of this.#replicas.others()) onReplica(0)
      else this.#replicas.ask(this.nsp.name, command, timeoutOf(options), { onValue, onReplica })
      super.broadcastWithAck(packet, options, onOwn, onValue)
    }

    override addSockets(options: Options, rooms: string[]) {
      this.#tell('join', rooms, options)
      super.addSockets(options, rooms)
    }

    override delSockets(options: Options, rooms: string[]) {
      this.#tell('leave', rooms, options)
      super.delSockets(options, rooms)
    }

    override disconnectSockets(options: Options, close: boolean) {
      this.#tell('disconnect', close, options)
      super.disconnectSockets(options, close)
    }

    override async fetchSockets(options: Options) {
      const own = super.fetchSockets(options)
      if (options.flags?.local) return await own
      const [error, others] = await this.#gather(
        commandOf('fetch', null, options),
        timeoutOf(options),
      )
      if (error) throw error
      return (await own).concat(others)
    }

    override serverSideEmit(args: unknown[]) {
      const ack = args.at(-1)
      if (typeof ack !== 'function') return this.#tell('server', args, { rooms: new Set() })
      void this.#gather(['server', args.slice(0, -1)], defaultTimeoutMs).then((all) => ack(...all))
    }

    #tell(kind: Kind, value: unknown, options: Options): void {
      if (options.flags?.local) return
      this.#replicas.channel.send({ nsp: this.nsp.name, command: commandOf(kind, value, options) })
    }

    #gather(command: unknown, timeoutMs: number): Promise<[Error | null, unknown[]]> {
      const values: unknown[] = []
      return new Promise((resolve) => {
        this.#replicas.ask(this.nsp.name, command, timeoutMs, {
          onValue: (value) => values.push(value),
          onEnd: (error) => resolve([error, values]),
        })
      })
    }

    #run([kind, value, rooms, except, flags = {}]: Command, reply: Reply | undefined): void {
      const options = { rooms: new Set(rooms), except: new Set(except), flags }
      if (kind === 'emit' && reply) this.#sendAcks(unpack(this.nsp, value), options, reply)
      else if (kind === 'emit') super.broadcast(unpack(this.nsp, value), options)
      else if (kind === 'join') super.addSockets(options, value)
      else if (kind === 'leave') super.delSockets(options, value)
      else if (kind === 'disconnect') super.disconnectSockets(options, value)
      else if (kind === 'fetch' && reply) void this.#sendSockets(options, reply)
      else if (kind === 'server') {
        const ack = reply ? [(answer: unknown) => void reply([answer], 1)] : []
        this.nsp._onServerSideEmit([...(value as unknown[]), ...ack])
      } else throw new Error('it got an unknown command; run the same release on all replicas')
    }

    #sendAcks(packet: Packet, options: Options, reply: Reply): void {
      const { time } = this.#replicas.peer.jobs
      let [total, count] = [0, 0]
      // Socket.IO forgets unanswered events only on the server that emitted them.
      const timer = time.setTimeout(() => {
        for (const { acks } of this.nsp.sockets.values()) acks.delete(packet.id)
      }, timeoutOf(options))
      timer.unref()
      const pass = (values: unknown[]) => {
        count += values.length
        if (count === total) time.clearTimeout(timer)
        reply(values, total)
      }
      const onCount = (clients: number) => {
        total = clients
        if (total === 0) pass([])
      }
      super.broadcastWithAck(packet, options, onCount, (value) => pass([value]))
    }

    async #sendSockets(options: Options, reply: Reply): Promise<void> {
      const { time } = this.#replicas.peer.jobs
      const deadline = time.dateNow() + timeoutOf(options)
      const sockets = await super.fetchSockets(options)
      const total = sockets.length
      do {
        const page = sockets.splice(0, socketsPerAnswer).map(({ id, handshake, rooms, data }) =>
          // The store of express-session refers to itself.
          ({ id, handshake: { ...handshake, sessionStore: undefined }, rooms: [...rooms], data }),
        )
        if (!reply(page, total)) for (const one of page) replyAlone(one, total, reply)
        await this.#replicas.channel.flushed
      } while (sockets.length > 0 && time.dateNow() < deadline)
    }
  }
}

/** A custom parser may keep values that JSON changes, so its own encoding travels. */
function pack(nsp: Adapter['nsp'], packet: Packet): unknown {
  const { server, name } = nsp
  return server._opts.parser ? server.encoder.encode({ ...packet, nsp: name }) : packet
}

function unpack(nsp: Adapter['nsp'], packed: Packet | unknown[]): Packet {
  if (!Array.isArray(packed)) return packed
  const packet = {}
  const decoder = new nsp.server._parser.Decoder()
  decoder.on('decoded', (decoded: Packet) => Object.assign(packet, decoded))
  for (const chunk of packed) decoder.add(chunk)
  return packet
}

/** One client must not fail a fetch for all: it can send an `auth` that is nested too deeply. */
function replyAlone(socket: { handshake: object }, total: number, reply: Reply): void {
  if (reply([socket], total)) return
  reply([{ ...socket, handshake: { ...socket.handshake, auth: {} }, data: {} }], total)
}
