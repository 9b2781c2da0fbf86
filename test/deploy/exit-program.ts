/** An application whose framework exits on SIGTERM. Its argument is the peer's options as JSON. */
import { once } from 'node:events'
import { type PeerOptions, sharedPeer } from 'quorate'
import { lock } from 'quorate/recipes'

const options: PeerOptions = JSON.parse(process.argv[2] ?? '')
process.on('SIGTERM', () => {
  console.log('exit called')
  process.exit(7)
})
const peer = await sharedPeer(options)
await lock(peer, 'job').run(async ({ signal }) => {
  const finish = once(process, 'SIGUSR2', { signal })
  console.log('works')
  await finish
  console.log('finished')
})
await peer.stop()
// A late request must not start a peer that the exit would kill.
console.log('same peer:', (await sharedPeer(options)) === peer)
