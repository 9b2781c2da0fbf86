/**
 * One namespace's adapter: each call runs here and, as a command, on the other replicas.
 *
 * The library's `ClusterAdapter` is not used, because it swallows errors, delays local clients until an
 * event is published, and waits for the acknowledgements of dead replicas.
 */
import type { Adapter, BroadcastFlags, BroadcastOptions as Options } from 'socket.io-adapter'
import { sendRooms, sendSockets } from './pages.ts'
import type { Recovery } from './recovery.ts'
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

const timeoutOf = ({ flags }: Options) => flags?.timeout || defaultTimeoutMs

/** Leaves out the empty fields at the end, which most events have. */
function commandOf(kind: Kind, value: unknown, { rooms, except, flags = {} }: Options): unknown[] {
  if (except?.size || Object.keys(flags).length > 0)
    return [kind, value, [...rooms], [...(except ?? [])], flags]
  return rooms.size > 0 ? [kind, value, [...rooms]] : [kind, value]
}

export function replicated(
  Base: new (nsp: unknown) => Adapter & Partial<Recovery>,
): new (
  nsp: { name: string },
  replicas: Replicas,
) => Adapter {
  return class QuorateAdapter extends Base {
    readonly #replicas: Replicas

    constructor(nsp: { name: string }, replicas: Replicas) {
      super(nsp)
      this.#replicas = replicas
      this.close = replicas.add(nsp.name, {
        run: (command, reply) => this.#run(command, reply),
        onLoss: () => this.forgetSessions?.(),
      })
    }

    override addAll(id: string, rooms: Set<string>) {
      this.#replicas.warnIfRemoved(this.nsp)
      return super.addAll(id, rooms)
    }

    override async serverCount() {
      return 1 + this.#replicas.group.others().length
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
      const { group, calls } = this.#replicas
      // Socket.IO's own timer has no default here, and fires at once.
      const timeoutMs = options.flags?.timeout ?? 0
      // A wait for one socket cannot succeed without its answer, so it keeps all of its time.
      const listener = { onValue, onReplica, mustEndEarly: !isSingle }
      // Socket.IO expects a count from every server, even for a local event.
      if (options.flags?.local) for (const _ of group.others()) onReplica(0)
      else calls.ask(this.nsp.name, command, timeoutMs, listener)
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
      const command = commandOf('fetch', null, options)
      const [error, others] = await this.#gather(command, timeoutOf(options))
      if (error) throw error
      return (await own).concat(others)
    }

    /** The rooms of all replicas. */
    async allRooms(): Promise<Set<string>> {
      const [error, others] = await this.#gather(['fetch', 'rooms'])
      if (error) throw error
      const rooms = others.flatMap((answer) => (answer as { rooms: string[] }).rooms)
      return new Set([...this.rooms.keys(), ...rooms])
    }

    override serverSideEmit(args: unknown[]) {
      const ack = args.at(-1)
      if (typeof ack !== 'function') return this.#tell('server', args, { rooms: new Set() })
      void this.#gather(['server', args.slice(0, -1)]).then((all) => ack(...all))
    }

    #tell(kind: Kind, value: unknown, options: Options): void {
      if (options.flags?.local) return
      this.#replicas.group.broadcast(this.nsp.name, commandOf(kind, value, options))
    }

    #gather(command: unknown[], timeoutMs = defaultTimeoutMs) {
      return this.#replicas.calls.gather(this.nsp.name, command, timeoutMs)
    }

    #run([kind, value, rooms, except, flags = {}]: Command, reply: Reply | undefined): void {
      const options = { rooms: new Set(rooms), except: new Set(except), flags }
      if (kind === 'emit' && reply) this.#sendAcks(unpack(this.nsp, value), options, reply)
      else if (kind === 'emit') {
        if (this.hasRecipient?.(options) ?? true) super.broadcast(unpack(this.nsp, value), options)
      } else if (kind === 'join') super.addSockets(options, value)
      else if (kind === 'leave') super.delSockets(options, value)
      else if (kind === 'disconnect') super.disconnectSockets(options, value)
      else if (kind === 'fetch' && reply) void this.#fetch(value, options, reply)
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

    async #fetch(what: 'rooms' | null, options: Options, reply: Reply): Promise<void> {
      if (what === 'rooms') return sendRooms([...this.rooms.keys()], reply)
      await sendSockets(
        await super.fetchSockets(options),
        reply,
        this.#replicas,
        timeoutOf(options),
      )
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
