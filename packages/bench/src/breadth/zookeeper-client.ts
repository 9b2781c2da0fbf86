/** As much of a ZooKeeper client as the benchmark needs. It pipelines its requests. */
import { connect } from 'node:net'

export const opcodes = { create: 1, delete: 2, exists: 3, getData: 4, getChildren: 8 }

type Field = number | boolean | string

function encode(fields: readonly Field[]): Buffer {
  const parts = fields.map((field) => {
    if (typeof field === 'boolean') return Buffer.of(Number(field))
    const number = Buffer.alloc(4)
    number.writeInt32BE(typeof field === 'string' ? Buffer.byteLength(field) : field)
    return typeof field === 'string' ? Buffer.concat([number, Buffer.from(field)]) : number
  })
  return Buffer.concat(parts)
}

export async function connectZooKeeper(address: string) {
  const { hostname, port } = new URL(`tcp://${address}`)
  const socket = connect({ host: hostname, port: Number(port), noDelay: true })
  const waiting: ((reply: Buffer) => void)[] = []
  let unread = Buffer.alloc(0)
  socket.on('data', (bytes) => {
    unread = Buffer.concat([unread, bytes])
    while (unread.length >= 4 && unread.length >= 4 + unread.readInt32BE()) {
      const reply = unread.subarray(4, 4 + unread.readInt32BE())
      unread = unread.subarray(4 + reply.length)
      const isEvent = reply.readInt32BE() === -1
      if (!isEvent) waiting.shift()?.(reply)
    }
  })
  const send = (...fields: Field[]) => {
    const body = encode(fields)
    socket.write(Buffer.concat([encode([body.length]), body]))
    return new Promise<Buffer>((resolve) => waiting.push(resolve))
  }
  await send(0, 0, 0, 30_000, 0, 0, '\0'.repeat(16))
  let xid = 0
  const call = async (opcode: number, ...fields: Field[]) => {
    const error = (await send(++xid, opcode, ...fields)).readInt32BE(12)
    if (error !== 0) throw new Error(`request ${opcode} for ${fields[0]} failed with ${error}`)
  }
  const create = (path: string, data: string) =>
    call(opcodes.create, path, data, 1, 31, 'world', 'anyone', 0)
  return { call, create, close: () => socket.destroy() }
}
