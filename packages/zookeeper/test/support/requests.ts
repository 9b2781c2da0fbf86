/** Requests and replies for the tests of access. */
import { eventXid, JuteReader, opcodes } from '../../src/index.ts'
import type { Socket, Writing } from './bench.ts'

export type Entry = readonly [rights: number, scheme: string, id: string]

export function createWith(path: string, ...acl: Entry[]): Writing {
  return (out) => {
    out.text(path).text('')
    out.list(acl, ([rights, scheme, id]) => out.int(rights).text(scheme).text(id)).int(0)
  }
}

export function read(path: string, watch = false): Writing {
  return (out) => out.text(path).bool(watch)
}

export function setData(path: string): Writing {
  return (out) => out.text(path).text('new').int(-1)
}

export function multi(...steps: (readonly [opcode: number, write: Writing])[]): Writing {
  return (out) => {
    for (const [opcode, write] of steps) write(out.int(opcode).bool(false).int(-1))
    out.int(-1).bool(true).int(-1)
  }
}

/** Watches the path in each of the ways that the request has, as of zxid 0. */
export function setWatches(path: string, kinds: 3 | 5): Writing {
  return (out) => {
    out.long(0n)
    for (let kind = 0; kind < kinds; kind++) out.int(1).text(path)
  }
}

export interface Received {
  readonly error: number
  readonly body: JuteReader
  /** The paths of the events that came before the reply. */
  readonly events: readonly string[]
}

export function call(socket: Socket, opcode: number, write?: Writing): Received {
  socket.request(opcode, write)
  const events: string[] = []
  for (;;) {
    const frame = socket.received.next(2 ** 30)
    if (frame === undefined) throw new Error(`no reply; the socket is ${socket.closed ?? 'open'}`)
    const body = new JuteReader(frame)
    const [xid, , error] = [body.int(), body.long(), body.int()]
    if (xid !== eventXid) return { error, body, events }
    body.long()
    events.push(body.text())
  }
}

export function eventsOf(socket: Socket): readonly string[] {
  return call(socket, opcodes.ping).events
}

export function authenticate(socket: Socket, credential: string): number {
  return call(socket, opcodes.auth, (out) => out.int(0).text('digest').text(credential)).error
}

/** The error of a multi's first failed step. */
export function stepError({ body }: Received): number {
  for (;;) {
    const [type, isDone, error] = [body.int(), body.bool(), body.int()]
    if (type !== -1 || isDone) return 0
    if (body.int() !== 0) return error
  }
}
