/** One replica of a chat. Each line reaches the clients of all replicas. */
import { readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { createPeer } from 'quorate'
import { createAdapter } from 'quorate/socket.io'
import { Server } from 'socket.io'

const { CLUSTER = 'chat-example', PORT = '0' } = process.env
const maxLineLength = 1_000

// Messages need no leader, so the chat does not wait for `ready()`.
const peer = await createPeer({
  cluster: CLUSTER,
  runAs: 'replica',
  stopOnSignal: { close: [(): Promise<void> => io.close()] },
})
peer.on('leader:change', () => console.log(peer.isLeader ? 'Leading' : 'Not leading'))

const page = readFileSync(new URL('page.html', import.meta.url))
const server = createServer((_request, response) => {
  response.writeHead(200, { 'content-type': 'text/html; charset=utf-8' }).end(page)
})
const io = new Server(server, { adapter: createAdapter(peer) })

io.on('connection', (socket) => {
  socket.emit('replica', peer.name)
  socket.on('line', (line: unknown) => {
    if (typeof line === 'string' && line.length <= maxLineLength) io.emit('line', line)
  })
  socket.on('count', async (answer: unknown) => {
    // This asks every replica. It times out while one is frozen, until that one is declared dead.
    const sockets = await io.fetchSockets().catch(() => undefined)
    if (typeof answer === 'function') answer(sockets?.length)
  })
})

server.listen(Number(PORT), '127.0.0.1', () => {
  const { port } = server.address() as AddressInfo
  console.log(`Listening on http://127.0.0.1:${port}`)
  console.log(`This is the replica ${peer.name}`)
})
