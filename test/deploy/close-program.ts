/** A service whose requests take a lock once the test sends SIGWINCH. Its argument is its options as JSON. */
import { once } from 'node:events'
import { createServer } from 'node:http'
import { createPeer } from 'quorate'
import { lock, queue, scheduler } from 'quorate/recipes'

const { stopOnSignal, ...options } = JSON.parse(process.argv[2] ?? '')
const server = createServer(async (_request, response) => {
  const released = once(process, 'SIGWINCH')
  console.log('request')
  await released
  response.end(
    await lock(peer, 'customer')
      .run(() => 'locked')
      .catch((error) => error.code),
  )
})
const close = [() => console.log('closing'), server]
const peer = await createPeer({ ...options, stopOnSignal: { ...stopOnSignal, close } })
console.log('created')
await peer.ready()
queue(peer, 'mails').text.process(({ value }) => console.log(`item ${value}`))
const reports = scheduler(peer, 'reports', { schedule: '@yearly', run() {} })
reports.signal.addEventListener('abort', () => {
  console.log('scheduler ended')
  // As at the end of a block with `await using peer`.
  void peer[Symbol.asyncDispose]()
})
server.listen(0, '127.0.0.1', () => console.log(`port ${Object(server.address()).port}`))
