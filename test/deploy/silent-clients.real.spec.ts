import assert from 'node:assert/strict'
import { once } from 'node:events'
import { createRequire } from 'node:module'
import { connect, type Socket } from 'node:net'
import { uniqueCluster } from '@quorate/test-support/peers'
import { exampleStarter } from '../examples/example-process.ts'

const urlOf = (name: string) => JSON.stringify(import.meta.resolve(name))
const engine = createRequire(import.meta.resolve('socket.io')).resolve('engine.io')
const ws = JSON.stringify(createRequire(engine).resolve('ws'))

const withWs = `
  const wss = new (createRequire(${ws})(${ws}).WebSocketServer)({ server })
  const close = [() => wss.clients.forEach((socket) => socket.close(1001)), server]`
const withSocketIo = `
  const io = new (await import(${urlOf('socket.io')})).Server(server)
  const close = [() => io.close()]`

describe('stopOnSignal with a WebSocket client that does not answer the close', function () {
  this.timeout(90_000)
  const startProcess = exampleStarter()
  let client: Socket

  afterEach(() => client?.destroy())

  /** `setup` defines `close`. The service answers its requests when it gets SIGWINCH. */
  async function serving(setup: string) {
    const program = `
      import { createServer } from 'node:http'
      import { createRequire } from 'node:module'
      import { createPeer } from ${urlOf('quorate')}
      const server = createServer((_, response) => {
        process.once('SIGWINCH', () => response.end('done'))
        console.log('request')
      })
      ${setup}
      server.on('upgrade', (_, socket) => socket.on('close', () => console.log('cut')))
      await createPeer({
        cluster: '${uniqueCluster('silent')}',
        discovery: { lan: false },
        stopOnSignal: { close },
      })
      server.listen(0, '127.0.0.1', () => console.log('port', server.address().port))`
    const app = startProcess({ program: '--eval', env: { FORCE_COLOR: '0' } }, program)
    await app.prints(/port \d+\n/)
    const port = Number(/port (\d+)/.exec(app.output)[1])
    client = connect({ port, host: '127.0.0.1', allowHalfOpen: true }).on('error', () => {})
    const lines = [
      'GET /socket.io/?EIO=4&transport=websocket HTTP/1.1',
      'Host: chat',
      'Connection: Upgrade',
      'Upgrade: websocket',
      'Sec-WebSocket-Version: 13',
      `Sec-WebSocket-Key: ${Buffer.alloc(16).toString('base64')}`,
    ]
    client.write(`${lines.join('\r\n')}\r\n\r\n`)
    assert.match(String(await once(client, 'data')), /^HTTP\/1.1 101/)
    return { app, port }
  }

  const setups = {
    "the guide's advice for ws": withWs,
    "the guide's advice for Socket.IO": withSocketIo,
    'a WebSocket that was closed before the signal': `${withWs}
      wss.on('connection', (socket) => socket.close())`,
  }
  for (const [name, setup] of Object.entries(setups)) {
    it(`ends before the first warning is due, and lets a request finish, with ${name}`, async () => {
      const { app, port } = await serving(setup)
      const answer = fetch(`http://127.0.0.1:${port}`).then((response) => response.text())
      await app.prints('request')
      app.signal('SIGTERM')
      await app.prints(/^cut$/m)
      app.signal('SIGWINCH')
      assert.equal(await answer, 'done')
      assert.deepEqual(await app.ends(), { code: null, signal: 'SIGTERM' }, app.output)
      assert.doesNotMatch(app.output, /warning/i)
    })
  }
})
