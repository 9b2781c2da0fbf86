/** The calls of `@socket.io/redis-emitter`. An emitter has no handler, so it gets no replica's events. */
import type { Peer } from '@quorate/peer'
import { checkArguments, requireRule } from './arguments.ts'
import type { Group } from './group.ts'
import { groupOf } from './groups.ts'

type Rooms = string | readonly string[]
// biome-ignore lint/suspicious/noExplicitAny: an interface of events fits no other index signature
type EventMap = Record<string, any>

/** The sockets that a call addresses. Each method is that of a Socket.IO server. */
interface Selection<Events extends EventMap> {
  to(rooms: Rooms): Selection<Events>
  in(rooms: Rooms): Selection<Events>
  except(rooms: Rooms): Selection<Events>
  compress(compress: boolean): Selection<Events>
  readonly volatile: Selection<Events>
  /** @throws QuorateError ERR_QUORATE_OPTION for a reserved name or an acknowledgement */
  emit<Name extends keyof Events>(event: Name, ...args: Parameters<Events[Name]>): true
  socketsJoin(rooms: Rooms): void
  socketsLeave(rooms: Rooms): void
  disconnectSockets(close?: boolean): void
}

/** Reaches the sockets and the servers of one namespace on all replicas. */
export interface Emitter<
  Events extends EventMap = EventMap,
  ServerEvents extends EventMap = EventMap,
> extends Selection<Events> {
  /** The namespace's name, such as `'/'`. */
  readonly nsp: string
  of(namespace: string): Emitter<Events, ServerEvents>
  /** @throws QuorateError ERR_QUORATE_OPTION for an acknowledgement */
  serverSideEmit<Name extends keyof ServerEvents>(
    event: Name,
    ...args: Parameters<ServerEvents[Name]>
  ): void
}

const reserved = /^(connect|connect_error|disconnect|disconnecting|newListener|removeListener)$/
const eventPacket = 2

/**
 * Returns an emitter for the servers with this `key`. It needs no server, and is no replica.
 *
 * @throws QuorateError ERR_QUORATE_OPTION
 */
export function createEmitter<
  Events extends EventMap = EventMap,
  ServerEvents extends EventMap = EventMap,
>(peer: Peer, options?: { readonly key?: string | undefined }): Emitter<Events, ServerEvents> {
  checkArguments(peer, options, ['key'])
  return emitterOf(groupOf(peer, options?.key), '/') as Emitter<Events, ServerEvents>
}

function emitterOf(group: Group, nsp: string): Emitter {
  const send = (...command: unknown[]) => {
    group.broadcast(nsp, command)
    // A broadcast leaves out a server on the same peer.
    if (group.runOf(group.peer.id)) group.channel.send({ nsp, command }, group.peer.id)
  }
  const select = (rooms: string[], except: string[], flags: object): Selection<EventMap> => ({
    to: (more) => select(rooms.concat(more), except, flags),
    in: (more) => select(rooms.concat(more), except, flags),
    except: (more) => select(rooms, except.concat(more), flags),
    compress: (compress) => select(rooms, except, { ...flags, compress }),
    get volatile() {
      return select(rooms, except, { ...flags, volatile: true })
    },
    emit(...data) {
      requireRule('event', !reserved.test(data[0]), `another name than the reserved "${data[0]}"`)
      send('emit', { type: eventPacket, data: withoutAck(data) }, rooms, except, flags)
      return true
    },
    socketsJoin: (joined) => send('join', [joined].flat(), rooms, except),
    socketsLeave: (left) => send('leave', [left].flat(), rooms, except),
    disconnectSockets: (close = false) => send('disconnect', close, rooms, except),
  })
  return Object.assign(select([], [], {}), {
    nsp,
    of: (name: string) => emitterOf(group, name.startsWith('/') ? name : `/${name}`),
    serverSideEmit: (...args: unknown[]) => send('server', withoutAck(args)),
  })
}

function withoutAck(args: unknown[]): unknown[] {
  requireRule(
    'args',
    typeof args.at(-1) !== 'function',
    'data; an emitter gets no acknowledgements',
  )
  return args
}
