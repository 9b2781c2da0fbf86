/** Answers a fetch in pages, because one value has at most 32 MiB. */
import type { Replicas, Reply } from './replicas.ts'

type Socket = { id: string; handshake: object; rooms: Set<string>; data: unknown }

const socketsPerAnswer = 100
const roomsPerAnswer = 10_000

export function sendRooms(rooms: string[], reply: Reply): void {
  const total = Math.ceil(rooms.length / roomsPerAnswer) || 1
  for (let i = 0; i < total; i++) reply([{ rooms: rooms.splice(0, roomsPerAnswer) }], total)
}

export async function sendSockets(
  sockets: Socket[],
  reply: Reply,
  { peer, channel }: Replicas,
  timeoutMs: number,
): Promise<void> {
  const { time } = peer.jobs
  const deadline = time.dateNow() + timeoutMs
  const total = sockets.length
  do {
    const page = sockets.splice(0, socketsPerAnswer).map(({ id, handshake, rooms, data }) =>
      // The store of express-session refers to itself.
      ({ id, handshake: { ...handshake, sessionStore: undefined }, rooms: [...rooms], data }),
    )
    if (!reply(page, total)) for (const one of page) replyAlone(one, total, reply)
    await channel.flushed
  } while (sockets.length > 0 && time.dateNow() < deadline)
}

/** One client must not fail a fetch for all: it can send an `auth` that is nested too deeply. */
function replyAlone(socket: { handshake: object }, total: number, reply: Reply): void {
  if (reply([socket], total)) return
  reply([{ ...socket, handshake: { ...socket.handshake, auth: {} }, data: {} }], total)
}
