/**
 * A peer that performs the test's requests. It reads them from a file and prints the answers,
 * because neither a pipe nor a socket reaches into every system.
 *
 * Usage: replica-program.js REQUESTS_FILE OPTIONS_JSON
 */
import { existsSync, readFileSync, writeSync } from 'node:fs'
import { release } from 'node:os'
import process from 'node:process'
import { createPeer, type Peer } from 'quorate'
import { type Held, lock } from 'quorate/recipes'

const pollMs = 20
const [requestsFile = '', options = ''] = process.argv.slice(2)
let peer: Peer
let held: Held | undefined

const print = (line: string): void => void writeSync(1, `${line}\n`)

const actions = {
  system: () => ({ platform: process.platform, release: release(), versions: process.versions }),
  async start() {
    peer = await createPeer(JSON.parse(options))
    await peer.ready()
    return { id: peer.id, address: peer.address }
  },
  voters: () => peer.inspect().voters.length,
  counters: () => peer.inspect().marks,
  set: async (path: string, text: string) =>
    void (await peer.state.set(path, new TextEncoder().encode(text))),
  get: async (path: string) => new TextDecoder().decode((await peer.state.get(path))?.value),
  async acquire() {
    held = await lock(peer, 'job').acquire()
    return `${held.fencingToken}`
  },
  isHeld: () => held?.isHeld === true,
  queueLength: async () => (await lock(peer, 'job').queue()).length,
  /** Blocks the main thread until the file exists. */
  block(file: string) {
    print('blocked')
    const cell = new Int32Array(new SharedArrayBuffer(4))
    while (!existsSync(file)) Atomics.wait(cell, 0, 0, pollMs)
  },
  crash: () => void process.kill(process.pid, 'SIGKILL'),
  /** The process must then exit by itself. */
  async stop() {
    clearInterval(polling)
    await peer.stop()
  },
}

export type Actions = typeof actions

async function answer(id: number, request: string): Promise<void> {
  const [name, ...args]: [keyof Actions, ...unknown[]] = JSON.parse(request)
  try {
    print(`${id} ${JSON.stringify({ result: await Reflect.apply(actions[name], actions, args) })}`)
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException
    print(`${id} ${JSON.stringify({ error: { code, message } })}`)
  }
}

let answered = 0
const polling = setInterval(() => {
  // The text after the last newline is a request that is still being written.
  const requests = readFileSync(requestsFile, 'utf8').split('\n').slice(answered, -1)
  for (const request of requests) void answer(answered++, request)
}, pollMs)
