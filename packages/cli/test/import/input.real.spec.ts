import assert from 'node:assert/strict'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { type AddressInfo, createServer, type Socket } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { errors, FrameSplitter, JuteReader, JuteWriter, opcodes } from '@quorate/zookeeper'
import { parseEnsemble, shownServer } from '../../src/import/live/address.ts'
import { readCredentials } from '../../src/import/live/credentials.ts'
import { readEnsemble } from '../../src/import/live/ensemble.ts'
import { reading } from './files.ts'

const hidesPassword = (error: Error) => !error.message.includes('hunter2')

describe('the connection string of an import', () => {
  for (const [given, servers, root] of [
    ['zk1', 'zk1:2181', '/'],
    ['zk1:2181, zk2:2182,', 'zk1:2181 zk2:2182', '/'],
    [' "zk1:1,10.0.0.2:2/kafka/prod/" ', 'zk1:1 10.0.0.2:2', '/kafka/prod'],
    ['zk://[::1]:2182,[::2]/a@b', '[::1]:2182 [::2]:2181', '/a@b'],
    ['zookeeper://a:1,zookeeper://b:2/', 'a:1 b:2', '/'],
  ] as const) {
    it(`may be ${given}`, () => {
      const ensemble = parseEnsemble(given)
      assert.deepEqual(
        [ensemble.servers.map(shownServer).join(' '), ensemble.root],
        [servers, root],
      )
    })
  }

  it('is refused if it names no server, or a chroot for each server', () => {
    for (const given of ['', '2181', 'zk1:99999', 'http://zk1:8080', 'a:1/kafka,b:2/kafka']) {
      assert.throws(() => parseEnsemble(given), { exitCode: 2 }, given)
    }
  })

  it('is refused with a password in it, which the error does not show', () => {
    for (const given of [
      'admin:hunter2@zk1:2181',
      'zk1:2181 admin:hunter2',
      'zk://admin:x/hunter2@zk1',
    ]) {
      assert.throws(() => parseEnsemble(given), hidesPassword)
    }
  })

  it('names the cause if its server is silent, closes, or speaks another protocol', async () => {
    const servers: [RegExp, (socket: Socket) => void][] = [
      [/no answer within 50 ms/, () => {}],
      [/may lack a quorum, or demand TLS/, (socket) => socket.end()],
      [/does not speak ZooKeeper's protocol/, (socket) => socket.end('HTTP/1.1 400 Bad Request')],
    ]
    for (const [index, [message, serve]] of servers.entries()) {
      const server = createServer((socket) => serve(socket.on('error', () => {}).resume()))
      await once(server.listen(0, '127.0.0.1'), 'listening')
      const ensemble = parseEnsemble(`127.0.0.1:${(server.address() as AddressInfo).port}`)
      const options = { ...reading, credentials: [], timeoutMs: index === 0 ? 50 : 9_000 }
      const read = readEnsemble(ensemble, options).finally(() => server.close())
      await assert.rejects(read, { exitCode: 3, message })
    }
  })
})

describe('a running source', () => {
  /** Serves only a root. It drops the first connection at its `sync`, and answers the second one's late. */
  function serve(socket: Socket, number: number, lateMs: number): void {
    const frames = new FrameSplitter()
    let hasSession = false
    const answer = (request: JuteReader) => {
      const [xid, opcode] = [request.int(), request.int()]
      const isSync = hasSession && opcode === opcodes.sync
      hasSession = true
      if (isSync && number === 1) return socket.destroy()
      const out = new JuteWriter()
      const empty = new Uint8Array(72)
      out.frame(() => out.int(xid).long(1n).int(errors.ok).raw(empty))
      const send = () => socket.write(out.take())
      return isSync && number === 2 ? setTimeout(send, lateMs) : send()
    }
    socket.setNoDelay().on('data', (bytes: Buffer) => {
      frames.push(bytes)
      for (let frame = frames.next(999); frame; frame = frames.next(999))
        answer(new JuteReader(frame))
    })
  }

  it('is read although it drops a connection and answers a request late', async function () {
    this.timeout(30_000)
    const timeoutMs = 1_000
    let connections = 0
    const server = createServer((socket) =>
      serve(
        socket.on('error', () => {}),
        ++connections,
        1.3 * timeoutMs,
      ),
    )
    await once(server.listen(0, '127.0.0.1'), 'listening')
    const ensemble = parseEnsemble(`127.0.0.1:${(server.address() as AddressInfo).port}`)
    const read = readEnsemble(ensemble, { ...reading, credentials: [], timeoutMs })
    const { nodes } = await read.finally(() => server.close())
    assert.deepEqual([[...nodes.keys()], connections], [['/'], 3])
  })
})

describe('the credentials of an import', () => {
  async function credentialsIn(content: string | Buffer): Promise<string[]> {
    const folder = mkdtempSync(join(tmpdir(), 'quorate-import-'))
    writeFileSync(join(folder, 'users'), content)
    return await readCredentials(join(folder, 'users')).finally(() =>
      rmSync(folder, { recursive: true }),
    )
  }

  it("may be saved by any editor, and in zkCli's words", async () => {
    const text = '\ufeff# users\r\na:b c:d\r\n\r\naddauth digest e:f\r\n'
    assert.deepEqual(await credentialsIn(text), ['a:b c:d', 'e:f'])
    await assert.rejects(credentialsIn(Buffer.from(text, 'utf16le')), /save it as UTF-8/)
  })

  it('are never shown in an error', async () => {
    await assert.rejects(credentialsIn('a:b\nhunter2'), { message: /line 2 is not NAME:PASSWORD$/ })
    await assert.rejects(readCredentials('admin:hunter2'), hidesPassword)
  })
})
