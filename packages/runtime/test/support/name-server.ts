/** A name server on loopback, over UDP and TCP, whose answers a test decides. */
import { createSocket, type Socket } from 'node:dgram'
import type { Resolver } from 'node:dns/promises'
import { once } from 'node:events'
import { createServer, type Server } from 'node:net'

export interface Question {
  readonly name: string
  readonly type: 'A' | 'AAAA' | 'SRV'
  readonly isTcp: boolean
}

/** Records are IPv4 addresses, IPv6 addresses with all eight groups, or `host:port` for SRV. */
export type Reply = readonly string[] | keyof typeof codes | 'lost' | 'truncated'

const codes = { SERVFAIL: 2, NXDOMAIN: 3, REFUSED: 5 }

export class NameServer {
  readonly asked: Question[] = []
  reply: (question: Question) => Reply | Promise<Reply> = () => 'NXDOMAIN'
  readonly #udp: Socket
  readonly #tcp: Server
  #isClosed = false

  static async start(): Promise<NameServer> {
    for (;;) {
      const tcp = createServer()
      await once(tcp.listen(0, '127.0.0.1'), 'listening')
      const udp = createSocket('udp4')
      try {
        await once(udp.bind((tcp.address() as { port: number }).port, '127.0.0.1'), 'listening')
        return new NameServer(udp, tcp)
      } catch (error) {
        tcp.close()
        udp.close()
        if ((error as NodeJS.ErrnoException).code !== 'EADDRINUSE') throw error
      }
    }
  }

  constructor(udp: Socket, tcp: Server) {
    this.#udp = udp
    this.#tcp = tcp
    udp.on('message', async (query, { address, port }) => {
      const answer = await this.#answer(query, false)
      if (answer !== undefined && !this.#isClosed) udp.send(answer, port, address)
    })
    tcp.on('connection', (socket) => {
      socket.on('error', () => {})
      socket.once('data', async (bytes: Buffer) => {
        const answer = (await this.#answer(bytes.subarray(2), true)) ?? Buffer.alloc(0)
        socket.end(Buffer.concat([words(answer.length), answer]))
      })
    })
  }

  get address(): string {
    return `127.0.0.1:${this.#udp.address().port}`
  }

  /** Makes a resolver ask only this server. */
  serve<T extends Pick<Resolver, 'setServers'>>(resolver: T): T {
    resolver.setServers([this.address])
    return resolver
  }

  close(): void {
    if (this.#isClosed) return
    this.#isClosed = true
    this.#udp.close()
    this.#tcp.close()
  }

  async #answer(query: Buffer, isTcp: boolean): Promise<Buffer | undefined> {
    const labels: string[] = []
    let at = 12
    for (let length = query.readUInt8(at++); length > 0; length = query.readUInt8(at++)) {
      labels.push(query.toString('latin1', at, at + length))
      at += length
    }
    const typeCode = query.readUInt16BE(at)
    const type = typeCode === 1 ? 'A' : typeCode === 28 ? 'AAAA' : 'SRV'
    const question = { name: labels.join('.').toLowerCase(), type, isTcp } as const
    this.asked.push(question)
    const reply = await this.reply(question)
    if (reply === 'lost') return undefined
    const flags = typeof reply !== 'string' ? 0 : reply === 'truncated' ? 0x200 : codes[reply]
    const records = (typeof reply === 'string' ? [] : reply).map((text) => {
      const data = recordData(type, text)
      return Buffer.concat([words(0xc00c, typeCode, 1, 0, 30, data.length), data])
    })
    const header = words(query.readUInt16BE(0), 0x8580 | flags, 1, records.length, 0, 0)
    return Buffer.concat([header, query.subarray(12, at + 4), ...records])
  }
}

function recordData(type: Question['type'], text: string): Buffer {
  if (type === 'A') return Buffer.from(text.split('.').map(Number))
  if (type === 'AAAA') return words(...text.split(':').map((group) => Number.parseInt(group, 16)))
  const [host = '', port] = text.split(':')
  const labels = host.split('.').map((label) => String.fromCharCode(label.length) + label)
  return Buffer.concat([words(0, 0, Number(port)), Buffer.from(`${labels.join('')}\0`, 'latin1')])
}

function words(...values: number[]): Buffer {
  return Buffer.from(values.flatMap((value) => [value >> 8, value & 0xff]))
}
