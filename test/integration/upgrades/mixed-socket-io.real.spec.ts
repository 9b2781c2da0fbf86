/** A Socket.IO replica of 0.7.0 and a current one, on real peers. */
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { createServer } from 'node:http'
import { transport } from '@quorate/test-support/each-transport'
import { trackPeer } from '@quorate/test-support/leftovers'
import { createPeer, uniqueCluster } from '@quorate/test-support/peers'
import { useRelease } from '@quorate/test-support/released'
import { until } from '@quorate/test-support/until'
import { createAdapter, createEmitter } from 'quorate/socket.io'
import { Server } from 'socket.io'
import { io as connect } from 'socket.io-client'

describe('Socket.IO beside a replica of 0.7.0', function () {
  this.timeout(90_000)
  const released = useRelease('0.7.0')

  it('shares events, calls and rooms, and gets all 40 MiB of a script that stops at once', async () => {
    const [cluster, seeds, warnings, got] = [uniqueCluster('socket-io'), [], [], [[], []]]
    const warn = (fields, text) => 'topic' in fields && warnings.push(text)
    const options = () => ({
      cluster,
      transport,
      listen: { host: '127.0.0.1', port: 0 },
      discovery: { lan: false, seeds: [...seeds] },
      logger: { debug() {}, info() {}, warn, error: warn },
    })
    await using old = trackPeer(await (await import(released.quorate())).createPeer(options()))
    seeds.push(old.address)
    await using current = await createPeer(options())
    const adapters = [
      (await import(released.socketIo())).createAdapter(old),
      createAdapter(current),
    ]
    const servers = adapters.map((adapter) => new Server(createServer(), { adapter }))
    const clients = []
    try {
      for (const [i, io] of servers.entries()) {
        await once(io.httpServer.listen(0, '127.0.0.1'), 'listening')
        const client = connect(`http://127.0.0.1:${io.httpServer.address().port}`)
        clients.push(client.on('ask', (_, ack) => ack(i)))
        await once(client, 'connect')
        io.on('file', (n) => got[i].push(n))
      }
      const knows = (peer, { id }) => peer.members.get(id)?.metadata['quorate.io']
      await until('the replicas meet', () => knows(old, current) && knows(current, old))
      const bytes = Buffer.alloc(2 ** 20)
      for (const io of servers)
        assert.deepEqual((await io.timeout(20_000).emitWithAck('ask', bytes)).sort(), [0, 1])
      servers[1].in(clients[0].id).socketsJoin('room')
      const rooms = new Set(['room', ...clients.map(({ id }) => id)])
      assert.deepEqual(await servers[1].sockets.adapter.allRooms(), rooms)
      const received = () => old.inspect().marks['broadcast-received']
      const before = received()
      await until('a marker arrives', () => received() > before, 30_000)
      assert.deepEqual(warnings, [])

      const script = await createPeer({ ...options(), voter: false })
      const numbers = [...Array(40).keys()]
      for (const n of numbers) createEmitter(script).serverSideEmit('file', n, bytes)
      await script.stop()
      await until('the last event arrives', () => got.every((one) => one.includes(39)))
      assert.deepEqual(got, [numbers, numbers])
    } finally {
      for (const client of clients) client.close()
      for (const io of servers) await io.close()
    }
  })
})
