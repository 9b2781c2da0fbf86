/** Holds a lock and a queue's item, and ends as its second argument says on SIGUSR2. */
import { writeSync } from 'node:fs'
import { createPeer } from 'quorate'
import { lock, queue } from 'quorate/recipes'

const [options = '', ending = ''] = process.argv.slice(2)
const peer = await createPeer(JSON.parse(options))
const endings: Record<string, () => unknown> = {
  throw: () => {
    throw new Error('a bug')
  },
  reject: () => Promise.reject(new Error('a bug')),
  exit: () => process.exit(7),
  'exit-while-writing': async () => {
    while (!process.getActiveResourcesInfo().some((name) => name.startsWith('FSReq'))) {
      void peer.state.set('/busy', new Uint8Array(1))
      await new Promise(setImmediate)
    }
    process.exit(7)
  },
  'emit-then-exit': () => {
    process.emit('exit', 0)
    process.exit(7)
  },
  'exit-that-throws': () => {
    // Reading `isHeld` would abort the signal too.
    process.off('exit', report)
    process.once('exit', () => {
      throw new Error('a bug in a listener')
    })
    held.signal.addEventListener('abort', () => process.exit(8))
    try {
      process.exit(7)
    } catch {
      console.log('the process goes on')
    }
  },
}

await peer.ready()
const held = await lock(peer, 'job').acquire()
await new Promise((started) => {
  queue(peer, 'items').json.process(() => new Promise(started))
})
const report = () => writeSync(1, `at exit: ${held.isHeld} ${peer.isLeader}\n`)
process.on('exit', report)
process.on('SIGUSR2', () => void endings[ending]?.())
console.log(`holds as ${peer.id}`)
