/** Holds a lock, and ends as its second argument says once the key /end exists. */
import { pbkdf2 } from 'node:crypto'
import { once } from 'node:events'
import { openSync, writeFile, writeFileSync } from 'node:fs'
import { devNull } from 'node:os'
import { setTimeout as delay } from 'node:timers/promises'
import { Worker } from 'node:worker_threads'
import { createPeer } from 'quorate'
import { lock } from 'quorate/recipes'

const [options = '', ending = '', file = ''] = process.argv.slice(2)
const text = 'the old holder'
const writeMs = 400
const block = () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, writeMs)

function bug(): never {
  throw new Error('a bug')
}

/** Fastify with its default logger, which writes asynchronously. */
async function serve() {
  const { default: fastify } = await import('fastify')
  const app = fastify({ logger: true })
  app.get('/', (request) => {
    request.log.error('about to fail')
    process.nextTick(bug)
  })
  return { logger: app.log, url: await app.listen({ host: '127.0.0.1', port: 0 }) }
}

function queueWrite() {
  // The write waits behind these, in libuv's pool.
  for (let i = 0; i < 4; i++) pbkdf2('a', 'b', 100_000, 32, 'sha512', () => {})
  writeFile(file, text, () => {})
}

const endings: Record<string, () => unknown> = {
  throw: () => setImmediate(bug),
  request: () => fetch(service?.url ?? ''),
  'queued-write': () => {
    queueWrite()
    bug()
  },
  'exit-in-listener': () => {
    process.on('exit', () => {
      queueWrite()
      process.exit(3)
    })
    process.exit()
  },
  'throw-in-handler': () => {
    process.on('uncaughtException', () => {
      queueWrite()
      bug()
    })
    bug()
  },
  'exit-in-first-listener': () => {
    process.prependListener('exit', () => process.exit(3))
    queueWrite()
    process.exit()
  },
  'throw-in-first-listener': () => {
    process.prependListener('exit', bug)
    queueWrite()
    process.exit()
  },
  'handled-error': async () => {
    setImmediate(bug)
    await once(process, 'uncaughtException')
    await peer.state.text.set('/after', '')
    console.log('the peer still works')
    process.exit()
  },
  kill: () => process.kill(process.pid, 'SIGKILL'),
  'descriptor-leak': () => {
    for (;;) openSync(devNull)
  },
  'later-listener': () => {
    process.on('exit', () => {
      block()
      writeFileSync(file, text)
    })
    bug()
  },
  'child-of-thread': async () => {
    const code =
      "require('child_process').spawn('cat'); require('worker_threads').parentPort.postMessage(0)"
    await once(new Worker(code, { eval: true }), 'message')
    bug()
  },
  'busy-thread': async () => {
    const code = "require('worker_threads').parentPort.postMessage(0); for (;;);"
    await once(new Worker(code, { eval: true }), 'message')
    bug()
  },
  'idle-thread': async () => {
    const worker = new Worker('setInterval(() => {}, 1e6)', { eval: true })
    while (worker.performance.eventLoopUtilization().idle < 100) await delay(10)
    bug()
  },
  survive: async () => {
    process.once('exit', bug)
    try {
      process.exit()
    } catch {
      const since = performance.now()
      await peer.stop()
      console.log(`stopped after ${Math.round(performance.now() - since)} ms`)
      // Node runs no further ticks, so its sockets never finish closing.
      process.exit()
    }
  },
}

const { hasFastify, platform, ...own } = JSON.parse(options)
if (platform !== undefined) Object.defineProperty(process, 'platform', { value: platform })
const service = hasFastify ? await serve() : undefined
const peer = await createPeer({ ...own, logger: service?.logger })
await peer.ready()
await lock(peer, 'job').acquire()
await peer.state.text.set('/held', '')
while (peer.state.local.get('/end') === undefined) await delay(10)
await endings[ending]?.()
