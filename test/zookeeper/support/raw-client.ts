/** A minimal ZooKeeper client for tests that need exact control of the bytes. It never pings. */
import { once } from 'node:events'
import { connect, type Socket } from 'node:net'
import { eventXid, FrameSplitter, JuteReader, JuteWriter, opcodes } from '@quorate/zookeeper'

export type Writing = (out: JuteWriter) => unknown

export interface Reply {
  readonly zxid: bigint
  readonly error: number
  readonly body: JuteReader
}

export interface RawSession {
  readonly id: bigint
  readonly password: Uint8Array
  readonly timeoutMs: number
  readonly lastZxid?: bigint
}

export function socketTo(address: string): Socket {
  const [host, port] = address.split(':') as [string, string]
  return connect({ host, port: Number(port), noDelay: true }).on('error', () => {})
}

/** Returns the empty string if the server cannot be reached. */
export async function fourLetters(address: string, word: string): Promise<string> {
  const socket = socketTo(address).setTimeout(2_000, () => socket.destroy())
  let text = ''
  socket.on('data', (bytes) => {
    text += bytes
  })
  socket.end(word)
  await new Promise((resolve) => socket.once('close', resolve))
  return text
}

export class RawClient {
  readonly socket: Socket
  readonly closed: Promise<unknown>
  /** Events as `type path`. */
  readonly events: string[] = []
  session!: RawSession
  /** Sees each event and reply in the order of arrival. */
  onFrame: (xid: number, frame: Uint8Array) => void = () => {}
  readonly #waiting: PromiseWithResolvers<Uint8Array>[] = []
  #lastXid = 0

  private constructor(socket: Socket) {
    const frames = new FrameSplitter()
    this.socket = socket
    this.socket.on('data', (bytes: Buffer) => {
      frames.push(bytes)
      for (let frame = frames.next(2 ** 26); frame; frame = frames.next(2 ** 26)) this.#take(frame)
    })
    this.closed = new Promise((resolve) => this.socket.once('close', resolve))
    void this.closed.then(() => {
      for (const { reject } of this.#waiting.splice(0)) reject(new Error('the connection closed'))
    })
  }

  /** `session.timeoutMs` is 0 afterwards if the session has expired. */
  static async connect(address: string, session: Partial<RawSession> = {}): Promise<RawClient> {
    const socket = socketTo(address)
    await once(socket, 'connect')
    return await RawClient.over(socket, session)
  }

  /** Shakes hands over a socket of the caller, such as one with TLS. */
  static async over(socket: Socket, session: Partial<RawSession> = {}): Promise<RawClient> {
    const { id = 0n, password = new Uint8Array(16), timeoutMs = 30_000, lastZxid = 0n } = session
    const client = new RawClient(socket)
    const reply = new JuteReader(
      await client.#send((out) =>
        out.int(0).long(lastZxid).int(timeoutMs).long(id).buffer(password),
      ),
    )
    reply.int()
    client.session = {
      timeoutMs: reply.int(),
      id: reply.long(),
      password: reply.buffer() ?? password,
    }
    return client
  }

  async call(opcode: number, write: Writing = () => {}): Promise<Reply> {
    const xid = opcode === opcodes.auth ? -4 : ++this.#lastXid
    const body = new JuteReader(await this.#send((out) => write(out.int(xid).int(opcode))))
    body.int()
    return { zxid: body.long(), error: body.int(), body }
  }

  create(path: string, mode = 0, data = ''): Promise<Reply> {
    return this.call(opcodes.create, (out) => {
      out.text(path).text(data).int(1).int(31).text('world').text('anyone').int(mode)
    })
  }

  read(opcode: number, path: string, watch = false): Promise<Reply> {
    return this.call(opcode, (out) => out.text(path).bool(watch))
  }

  auth(credential: string): Promise<Reply> {
    return this.call(opcodes.auth, (out) => out.int(0).text('digest').text(credential))
  }

  #send(write: Writing): Promise<Uint8Array> {
    if (this.socket.destroyed) return Promise.reject(new Error('the connection closed'))
    const out = new JuteWriter()
    out.frame(() => write(out))
    this.socket.write(out.take())
    const waiting = Promise.withResolvers<Uint8Array>()
    this.#waiting.push(waiting)
    return waiting.promise
  }

  #take(frame: Uint8Array): void {
    const reader = new JuteReader(frame)
    const xid = reader.int()
    this.onFrame(xid, frame)
    if (xid !== eventXid) return this.#waiting.shift()?.resolve(frame)
    const [, , type, , path] = [
      reader.long(),
      reader.int(),
      reader.int(),
      reader.int(),
      reader.text(),
    ]
    this.events.push(`${type} ${path}`)
  }
}
