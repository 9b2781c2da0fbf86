/** An application with `stopOnSignal`. Its argument is a `Scenario` as JSON. It prints its steps. */
import { createServer } from 'node:http'
import { createRequire } from 'node:module'
import { setTimeout as sleep } from 'node:timers/promises'
import { createPeer, type PeerOptions } from 'quorate'
import { lock } from 'quorate/recipes'

export interface Scenario {
  readonly peers: readonly PeerOptions[]
  /** The application's own SIGTERM handler. */
  readonly handler?: 'closes the server' | 'sends the signal again' | 'throws'
  /** Loads the package `signal-exit`, as many libraries do. */
  readonly hasExitHook?: boolean
}

const { peers: options, handler, hasExitHook }: Scenario = JSON.parse(process.argv[2] ?? '')
// The server keeps the process alive after the peers have stopped.
const server = createServer().listen(0, '127.0.0.1')

if (hasExitHook) {
  // Jest is one of those libraries. Version 3 exports the function itself.
  const signalExit = createRequire(import.meta.resolve('jest'))('signal-exit')
  const onExit = signalExit.onExit ?? signalExit
  onExit(() => console.log('exit hook'))
}
if (handler !== undefined) {
  process.once('SIGTERM', async () => {
    if (handler === 'throws') throw new Error('a bug in the handler')
    if (handler === 'sends the signal again') {
      process.kill(process.pid, 'SIGTERM')
      return
    }
    await Promise.all(peers.map((peer) => peer.stop()))
    // The application still runs after its peers have stopped.
    await sleep(300)
    server.close(() => console.log('server closed'))
  })
}

const peers = await Promise.all(options.map((one) => createPeer({ ...one, stopOnSignal: true })))
console.log('started')
// Nothing here catches the errors that stopping causes.
await Promise.all(
  peers.map(async (peer) => {
    await peer.ready()
    const { signal } = await lock(peer, peer.name).acquire()
    signal.addEventListener('abort', () => peer.stop().then(() => console.log('stopped')))
    console.log(`${peer.name} works`)
    await sleep(600_000, undefined, { signal })
  }),
)
