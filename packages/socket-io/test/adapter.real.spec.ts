/** Real servers and clients, on the peers of a test cluster. */
import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import { EventEmitter, once } from 'node:events'
import { createServer } from 'node:http'
import { deserialize, serialize } from 'node:v8'
import { createTestCluster } from '@quorate/testing'
import { Server } from 'socket.io'
import { io as connectTo } from 'socket.io-client'
import { Channel } from '../src/channel.ts'
import { createAdapter, createEmitter } from '../src/index.ts'
import { ask } from '../src/roll-call.ts'

describe('the Socket.IO adapter', function () {
  this.timeout(30_000)
  const [servers, clients, warnings, losses] = [[], [], [], []]
  let cluster: Awaited<ReturnType<typeof createTestCluster>>
  const next = (client, event) => new Promise((resolve) => client.once(event, resolve))

  async function serve(peer, options, own = { onLoss: (from) => losses.push(from) }) {
    const io = new Server(createServer(), { adapter: createAdapter(peer, own), ...options })
    servers.push(io)
    await once(io.httpServer.listen(0, '127.0.0.1'), 'listening')
    return io
  }

  /** The fourth member has no server. */
  async function start(options) {
    const warn = (fields, text) => 'topic' in fields && warnings.push(text)
    const logger = { debug() {}, info() {}, warn, error() {} }
    cluster = await createTestCluster({ size: 4, voters: 3, logger })
    for (const peer of cluster.peers.slice(0, 3)) await serve(peer, options)
    await cluster.advance(1_000)
    return servers
  }

  async function connect(io, { nsp = '', ...options } = {}) {
    const url = `http://127.0.0.1:${io.httpServer.address().port}${nsp}`
    const client = connectTo(url, {
      transports: ['websocket'],
      forceNew: true,
      reconnection: false,
      ...options,
    })
    clients.push(client)
    client.got = []
    client.onAny((...args) => client.got.push(args))
    await next(client, 'connect')
    return client
  }

  /** Resolves when all earlier events of this server have reached the clients. */
  async function flush(io) {
    io.emit('end')
    await Promise.all(clients.map((client) => next(client, 'end')))
    for (const { got } of clients) got.pop()
  }

  /** Breaks a connection in a way that saves its session. */
  async function drop(io, client) {
    const ended = next(io.sockets.sockets.get(client.id), 'disconnect')
    client.io.engine.close()
    await ended
  }

  afterEach(async () => {
    for (const client of clients.splice(0)) client.close()
    const unexpected = [...warnings.splice(0), ...losses.splice(0)]
    await cluster.dispose()
    for (const io of servers.splice(0)) await io.close()
    warnings.length = 0
    assert.deepEqual(unexpected, [])
  })

  const assertWarned = (pattern) => assert.match(warnings.splice(0).join('\n'), pattern)

  it('gives the clients of another replica exactly what local clients get', async () => {
    const [a, b] = await start()
    const [near, far] = [await connect(a), await connect(b)]
    const values = [
      { passwordHash: 'secret', toJSON: () => ({ name: 'ada' }) },
      { toJSON: () => ({ file: Buffer.from('a') }) },
      [new URL('https://example.org/'), new Date(0), new Map([[1, 2]]), Number.NaN, undefined],
      [new Uint16Array([1, 2, 3]).subarray(1), new ArrayBuffer(2), Buffer.alloc(0)],
      { type: 'Buffer', data: [1], save() {}, text: '\0é\ud800' },
    ]
    for (const value of values) {
      a.emit('alone', value)
      a.emit('beside bytes', value, Buffer.from([0, 1]))
    }
    await flush(a)
    assert.deepEqual([far.got.length, far.got[0]], [10, ['alone', { name: 'ada' }]])
    assert.deepEqual(far.got, near.got)
  })

  it('keeps what a custom parser keeps', async () => {
    class Encoder {
      encode = (packet) => [serialize(packet)]
    }
    class Decoder extends EventEmitter {
      add = (bytes) => this.emit('decoded', deserialize(Buffer.from(bytes)))
      destroy() {}
    }
    const parser = { Encoder, Decoder }
    const [a, b] = await start({ parser })
    const far = await connect(b, { parser })
    const value = new Map([[1n, new Date(0)]])
    a.emit('value', value)
    assert.deepEqual(await next(far, 'value'), value)
  })

  it('joins, leaves, emits to rooms and disconnects, in order', async () => {
    const [a, b, c] = await start()
    const [x, y] = [await connect(b), await connect(c)]
    a.in(x.id).socketsJoin('room')
    a.to('room').emit('inside')
    a.except('room').emit('outside')
    a.local.emit('local')
    a.socketsLeave('room')
    a.to('room').emit('late')
    a.disconnectSockets()
    await Promise.all([next(x, 'disconnect'), next(y, 'disconnect')])
    assert.deepEqual([x.got, y.got], [[['inside']], [['outside']]])
  })

  it('gathers acknowledgements, and forgets those that never come', async () => {
    const [a, b] = await start()
    const answers = ['near', Buffer.from('far'), undefined]
    for (const [i, io] of [a, b, b].entries()) {
      const client = await connect(io)
      client.on('ask', (ack) => (answers[i] ? ack(answers[i]) : ack()))
    }
    assert.deepEqual(new Set(await a.timeout(9_000).emitWithAck('ask')), new Set(answers))
    assert.deepEqual(await a.local.timeout(9_000).emitWithAck('ask'), ['near'])
    await assert.rejects(a.timeout(50).emitWithAck('ignored'), /timed out/)
    await flush(a)
    await cluster.until(() => b.sockets.sockets.get(clients[1].id).acks.size === 0)
  })

  it('answers only the replica that asked, also during a drain', async () => {
    const [a, b, c] = await start()
    const far = await connect(b)
    b.sockets.sockets.get(far.id).data = { user: 7 }
    await cluster.peers[1].drain()
    const [{ id, data, rooms }] = await a.fetchSockets()
    assert.deepEqual([id, data, rooms], [far.id, { user: 7 }, new Set([far.id])])
    for (const io of [b, c]) io.on('double', (n, ack) => ack(2 * n))
    assert.deepEqual(await a.serverSideEmitWithAck('double', 2), [4, 4])
    a.serverSideEmit('news', 1)
    assert.equal(await next(c.sockets, 'news'), 1)
    assert.equal(cluster.peers[2].inspect().marks['broadcast-received'], 3)
  })

  it('serves dynamic namespaces that only some replicas have, even as one closes', async () => {
    const [a, b] = await start({ cleanupEmptyChildNamespaces: true })
    for (const io of servers)
      io.of(/^\/team/).on('connection', (one) => one.on('disconnect', () => one.nsp.emit('left')))
    const nsp = `/team-${'x'.repeat(200)}`
    const far = await connect(b, { nsp })
    for (let round = 0; round < 2; round++) {
      const near = await connect(a, { nsp })
      assert.equal((await b.of(nsp).fetchSockets()).length, 2)
      near.close()
      await next(far, 'left')
    }
  })

  it('warns if a client joins a namespace that was removed meanwhile', async () => {
    const [a] = await start({ cleanupEmptyChildNamespaces: true })
    a.of(/^\/team/)
    await connect(a, { nsp: '/team' })
    a.of('/team').use((socket, proceed) => {
      for (const other of socket.nsp.sockets.values()) other.disconnect()
      proceed()
    })
    await connect(a, { nsp: '/team' })
    assertWarned(/removed namespace/)
  })

  it('counts a new replica within a second, and one that opens its server again', async () => {
    const [a] = await start()
    const peer = await cluster.addPeer()
    for (let round = 0; round < 2; round++) {
      const added = await serve(peer)
      await cluster.advance(1_000)
      for (const io of [a, added]) assert.equal(await io.sockets.adapter.serverCount(), 4)
      await added.close()
    }
  })

  const endings = {
    dies: (peer) => cluster.crash(peer),
    leaves: (peer) => peer.stop(),
    closes: (_, io) => io.close(),
  }
  for (const [ending, end] of Object.entries(endings)) {
    it(`stops waiting for a replica that ${ending}`, async () => {
      const [a, b, c] = await start()
      const [answering, silent] = [await connect(b), await connect(c)]
      for (const one of [answering, b]) one.on('ask', (ack) => ack('b'))
      const calls = [a.serverSideEmitWithAck('ask'), a.timeout(20_000).emitWithAck('ask')]
      await next(silent, 'ask')
      await end(cluster.peers[2], c)
      assert.deepEqual(await Promise.all(calls), [['b'], ['b']])
      assert.equal((await a.fetchSockets()).length, 1)
      assertWarned(/replica that is gone/)
    })
  }

  it('does not report an acknowledgement that a dead replica never sent', async () => {
    const [a, b] = await start()
    const far = await connect(b)
    const [socket] = await a.fetchSockets()
    far.once('ask', (ack) => ack('yes'))
    assert.equal(await socket.timeout(20_000).emitWithAck('ask'), 'yes')
    const asking = assert.rejects(socket.timeout(1_000).emitWithAck('ask'), /timed out/)
    await cluster.crash(cluster.peers[1])
    await asking
    warnings.length = 0
  })

  it('ends a wait for acknowledgements when its own server closes', async () => {
    const [a, b] = await start()
    const silent = await connect(b)
    const asking = a.timeout(5_000).emitWithAck('ask')
    await next(silent, 'ask')
    await a.close()
    assert.deepEqual(await asking, [])
    assertWarned(/closes/)
  })

  describe('after its server has closed', () => {
    /** `a` has closed. `far` is a client of `b`, and answers `ask`, like the servers. */
    async function closed() {
      const [a, b, c] = await start()
      const far = await connect(b)
      for (const one of [far, b, c]) one.on('ask', (ack) => ack('yes'))
      await a.close()
      await cluster.advance(1_000)
      return { a, b, far, peer: cluster.peers[0] }
    }

    const callAll = (io) =>
      Promise.all([
        io.fetchSockets().then((sockets) => sockets.map(({ id }) => id)),
        io.sockets.adapter.allRooms().then((rooms) => [...rooms]),
        io.timeout(9_000).emitWithAck('ask'),
        io.serverSideEmitWithAck('ask'),
      ])

    it("finds the other replicas' clients, also in a drain, and counts as no replica", async () => {
      const { a, b, far, peer } = await closed()
      const found = [[far.id], [far.id], ['yes'], ['yes', 'yes']]
      assert.deepEqual(await callAll(a), found)
      await peer.drain()
      assert.deepEqual(await callAll(a), found)
      const [socket] = await a.fetchSockets()
      assert.equal(await socket.timeout(9_000).emitWithAck('ask'), 'yes')
      assert.deepEqual(await a.local.timeout(9_000).emitWithAck('ask'), [])
      assert.equal(await b.sockets.adapter.serverCount(), 2)
    })

    it('handles the topic only while a call waits, and runs no command meanwhile', async () => {
      const { a, b, far, peer } = await closed()
      a.on('news', () => assert.fail('a closed server gets no event'))
      const asking = a.timeout(9_000).emitWithAck('slow')
      const ack = await next(far, 'slow')
      b.serverSideEmit('news')
      ack('at last')
      assert.deepEqual(await asking, ['at last'])
      const fetched = await Promise.all(Array.from({ length: 1_000 }, () => a.fetchSockets()))
      assert.equal(fetched.flat().length, 1_000)
      peer.messages.handle('quorate/socket.io', () => {}).stop()
    })

    it("waits for one socket's acknowledgement until the timeout", async () => {
      const { a, far } = await closed()
      const [socket] = await a.fetchSockets()
      const asking = socket.timeout(60_000).emitWithAck('slow')
      const ack = await next(far, 'slow')
      await cluster.advance(40_000)
      ack('at last')
      assert.equal(await asking, 'at last')
    })

    it("confirms no sender's events while a call waits", async () => {
      const { a, far, peer } = await closed()
      const asking = a.timeout(9_000).emitWithAck('slow')
      const ack = await next(far, 'slow')
      const asker = cluster.peers[1]
      const channel = new Channel(asker.messages, assert.fail, 'quorate/socket.io')
      const sent = { run: -5, n: 3, idleMs: 0 }
      assert.equal(await ask({ peer: asker, channel }, peer.id, { sent }), 'failed')
      ack('at last')
      assert.deepEqual(await asking, ['at last'])
    })

    it('warns and resolves with what it has if a client or a replica does not answer', async () => {
      const { a, b, far } = await closed()
      await connect(b)
      assert.deepEqual(await a.timeout(1_000).emitWithAck('ask'), ['yes'])
      assertWarned(/has closed, and ends a call/)
      cluster.pause(cluster.peers[2])
      assert.equal((await a.timeout(500).in(far.id).fetchSockets()).length, 1)
      cluster.resume(cluster.peers[2])
    })

    it('warns and resolves if the call has no time to wait', async () => {
      const { a, far } = await closed()
      for (const io of [a.to(far.id), a.timeout(1)])
        assert.deepEqual(await io.emitWithAck('ask'), [])
      assertWarned(/has closed, and ends a call/)
    })

    it('stops waiting for a replica that dies', async () => {
      const { a, far } = await closed()
      const asking = a.timeout(60_000).emitWithAck('ignored')
      await next(far, 'ignored')
      await cluster.crash(cluster.peers[1])
      assert.deepEqual(await asking, [])
      assertWarned(/replica that is gone/)
    })

    it('leaves the topic to a server of another copy of the module', async () => {
      const { a, peer } = await closed()
      await peer.members.setMetadataField('quorate.io', 'another')
      assert.deepEqual(await a.fetchSockets(), [])
      assertWarned(/has closed, and ends a call/)
    })

    const takeovers = {
      'a new server opens': async (peer) => {
        const added = await serve(peer)
        return async () => assert.equal((await added.fetchSockets()).length, 1)
      },
      'its peer stops': (peer) => peer.stop(),
    }
    for (const [what, takeOver] of Object.entries(takeovers)) {
      it(`warns and resolves at once when ${what}, and afterwards`, async () => {
        const { a, far, peer } = await closed()
        const asking = a.timeout(60_000).emitWithAck('ignored')
        await next(far, 'ignored')
        const checkAfterwards = await takeOver(peer)
        assert.deepEqual(await asking, [])
        assert.deepEqual(await callAll(a), [[], [], [], []])
        assertWarned(/has closed, and ends a call/)
        await checkAfterwards?.()
      })
    }
  })

  it('fetches all sockets although one has data that cannot be encoded', async () => {
    const [a, b] = await start()
    for (const n of [1n, 2]) {
      const { id } = await connect(b)
      b.sockets.sockets.get(id).data = { n }
    }
    assert.deepEqual(
      (await a.fetchSockets()).map(({ data }) => data),
      [{}, { n: 2 }],
    )
    assertWarned(/cannot encode/)
  })

  it('times out in a partition, and counts the replica again', async () => {
    const [a, b] = await start()
    await connect(b)
    cluster.partition(cluster.peers[1])
    await assert.rejects(a.timeout(20).fetchSockets(), /timeout reached/)
    await cluster.advance(30_000)
    assert.equal((await a.fetchSockets()).length, 0)
    cluster.heal()
    await cluster.advance(30_000)
    assert.equal((await a.fetchSockets()).length, 1)
    assert.doesNotMatch(warnings.splice(0).join(), /missed/)
  })

  /** Cuts the peer off, and calls `meanwhile` once it counts as dead. */
  async function cutOff(peer, ms, meanwhile) {
    cluster.partition(peer)
    await cluster.advance(15_000)
    meanwhile()
    await cluster.advance(ms)
    cluster.heal()
    await cluster.advance(30_000)
  }

  it('catches up after a partition, also with a large event, and reports no loss', async () => {
    const [a, b] = await start()
    const far = await connect(b)
    a.socketsJoin('private')
    await flush(a)
    a.emit('large', Buffer.alloc(2 ** 22))
    await cutOff(cluster.peers[1], 0, () => {
      a.to('private').emit('late')
      a.socketsLeave('private')
    })
    a.to('private').emit('secret')
    await flush(a)
    assert.deepEqual(
      far.got.map(([name]) => name),
      ['large', 'late'],
    )
  })

  it('reports the senders whose last or only events it missed, and no others', async () => {
    const [a, , c] = await start()
    const [first, cut, third, worker] = cluster.peers
    for (const io of [a, c]) io.emit('arrives')
    await cluster.advance(1_000)
    await cutOff(cut, 150_000, () => {
      for (const sender of [a, createEmitter(worker)]) sender.emit('lost')
      createEmitter(third, { key: 'other' }).emit('lost')
      void c.fetchSockets()
    })
    assert.deepEqual(losses.splice(0).sort(), [first.id, worker.id].sort())
    assertWarned(/adapter missed events/)
  })

  it('reports no loss for earlier events or a dead sender, and falls silent when idle', async () => {
    const [a, b] = await start()
    for (const io of [a, b]) io.emit('early')
    await cluster.advance(1_000)
    await serve(cluster.peers[3])
    await cluster.crash(cluster.peers[1])
    await cluster.advance(130_000)
    const sent = () => cluster.peers[0].inspect().marks['broadcast-sent']
    const before = sent()
    await cluster.advance(10_000)
    assert.equal(sent(), before)
  })

  it('corrects the rooms of all namespaces without onLoss, also those of saved sessions', async () => {
    const [a] = await start()
    const io = await serve(cluster.peers[3], { connectionStateRecovery: {} }, {})
    io.of('/admin')
    const online = await connect(io, { reconnection: true, reconnectionDelay: 1 })
    const offline = await connect(io)
    a.socketsJoin('private')
    await flush(a)
    await drop(io, offline)
    const admin = await connect(io, { nsp: '/admin' })
    const changes = [next(online, 'connect'), next(clients.pop(), 'disconnect')]
    await cutOff(cluster.peers[3], 70_000, () => a.socketsLeave('private'))
    await Promise.all([...changes, next(offline.connect(), 'connect')])
    admin.close()
    assert.deepEqual(await a.sockets.adapter.allRooms(), new Set([online.id, offline.id]))
    assertWarned(/missed events/)
    await flush(a)
    await drop(io, offline)
    await next(offline.connect(), 'connect')
    assert.ok(offline.recovered)
  })

  it('keeps the connections with an onLoss of its own, and warns if that fails', async () => {
    const [a] = await start()
    const io = await serve(cluster.peers[3], {}, { onLoss: () => assert.fail('a bug') })
    const client = await connect(io)
    await flush(a)
    await cutOff(cluster.peers[3], 70_000, () => a.emit('missed'))
    assertWarned(/missed events.*onLoss, which failed.*a bug/s)
    await flush(a)
    assert.ok(client.connected)
  })

  it('lets no saved session recover that was removed from a room or disconnected', async () => {
    const [a, b] = await start({ connectionStateRecovery: {} })
    const all = [await connect(b), await connect(b), await connect(b)]
    const [removed, banned, kept] = all.map(({ id }) => id)
    a.socketsJoin('private')
    await flush(a)
    for (const client of all) await drop(b, client)
    a.in(removed).socketsLeave('private')
    a.in(banned).disconnectSockets()
    a.in(kept).socketsLeave('another')
    await a.fetchSockets()
    await Promise.all(all.map((client) => next(client.connect(), 'connect')))
    assert.deepEqual(
      all.map(({ recovered }) => recovered),
      [false, false, true],
    )
    assert.deepEqual(b.sockets.adapter.rooms.get('private'), new Set([kept]))
  })

  it('stores only the remote events that address its sockets or saved sessions', async () => {
    const [a, b, c] = await start({ connectionStateRecovery: {} })
    const [near, online, offline] = [await connect(a), await connect(b), await connect(b)]
    const saved = offline.id
    await drop(b, offline)
    a.sockets.sockets.get(near.id).emit('private')
    a.except([online.id, saved]).emit('others')
    a.to(['empty', online.id]).emit('online')
    a.to(saved).emit('saved')
    a.emit('all')
    await a.fetchSockets()
    b._opts.connectionStateRecovery.maxDisconnectionDuration = -1
    a.to(saved).emit('expired')
    await a.fetchSockets()
    const stored = (io) => io.sockets.adapter.packets.map(({ data }) => data[0])
    assert.deepEqual([b, c].map(stored), [['online', 'saved', 'all'], []])
  })

  it('lists the rooms of all replicas', async () => {
    const [a, b] = await start()
    const rooms = Array.from({ length: 10_001 }, (_, i) => `room-${i}`)
    const ids = [(await connect(a)).id, (await connect(b)).id]
    b.local.socketsJoin(rooms)
    assert.deepEqual(await a.sockets.adapter.allRooms(), new Set([...ids, ...rooms]))
  })

  it('keeps the servers and emitters of each key apart', async () => {
    const [, b] = await start()
    const keys = ['socket.io', 'admin', 'é: #/'.repeat(200)]
    const groups = [b]
    for (const key of keys.slice(1)) groups.push(await serve(cluster.peers[1], {}, { key }))
    await serve(cluster.peers[0], {}, { key: 'admin' })
    for (const io of groups) await connect(io)
    await cluster.advance(1_000)
    for (const event of ['key', 'end'])
      for (const key of keys) createEmitter(cluster.peers[3], { key }).emit(event, key)
    await Promise.all(clients.map((client) => next(client, 'end')))
    for (const [i, key] of keys.entries()) {
      assert.deepEqual(clients[i].got.flat(), ['key', key, 'end', key])
      assert.equal(await groups[i].sockets.adapter.serverCount(), 3 - i)
    }
  })

  for (const [where, at] of Object.entries({ 'without a server': 3, 'beside a server': 1 })) {
    it(`has the calls of the Redis emitter ${where}`, async () => {
      const [, b, c] = await start()
      const [orders] = [b, c].map((io) => io.of('/orders'))
      const [x, y] = [await connect(b, { nsp: '/orders' }), await connect(c, { nsp: '/orders' })]
      const emitter = createEmitter(cluster.peers[at]).of('orders')
      assert.deepEqual([emitter.nsp, emitter.of('/').nsp], ['/orders', '/'])
      emitter.volatile.compress(false).to(x.id).to([y.id]).emit('both')
      emitter.in(x.id).socketsJoin(['room'])
      assert.equal(emitter.to('room').emit('inside', Buffer.from('a')), true)
      emitter.except('room').emit('outside')
      emitter.socketsLeave('room')
      emitter.to('room').emit('late')
      emitter.to(undefined).emit('no room')
      emitter.of('/').emit('elsewhere')
      emitter.serverSideEmit('news')
      emitter.disconnectSockets()
      await Promise.all([next(orders, 'news'), next(x, 'disconnect'), next(y, 'disconnect')])
      assert.deepEqual(x.got, [['both'], ['inside', Buffer.from('a')]])
      assert.deepEqual(y.got, [['both'], ['outside']])
    })
  }

  it('refuses unknown options and wrong arguments', async () => {
    await start()
    const [peer] = cluster.peers
    assert.throws(() => createAdapter(peer, { channelPrefix: 'a' }), /channelPrefix .* are key, /)
    assert.throws(() => createEmitter(peer, { parser: {} }), { code: 'ERR_QUORATE_OPTION' })
    const emitter = createEmitter(peer)
    for (const options of ['admin', { key: {} }, { onLoss: true }])
      assert.throws(() => createAdapter(peer, options), { code: 'ERR_QUORATE_OPTION' })
    assert.throws(() => emitter.emit('disconnect'), /reserved/)
    for (const call of ['emit', 'serverSideEmit'])
      assert.throws(() => emitter[call]('ask', () => {}), /no acknowledgements/)
  })

  it('warns if a script stops before a stalled replica has its events', async () => {
    await start()
    const [, stalled, , script] = cluster.peers
    cluster.pause(stalled)
    createEmitter(script).emit('late')
    const stopped = script.stop()
    await cluster.advance(15_000)
    await stopped
    assertWarned(/stops before a replica has confirmed/)
  })

  it('keeps a script until its late events have arrived, and warns if it finds no replica', async () => {
    await start()
    const [watcher, , , script] = cluster.peers
    const { broadcast } = script.messages
    const late = []
    script.messages.broadcast = async (...args) => void late.push(args)
    for (const key of [undefined, 'mistyped']) createEmitter(script, { key }).emit('late')
    const stopped = script.stop()
    await cluster.advance(10_000)
    assert.equal(watcher.members.get(script.id).status, 'alive')
    assertWarned(/finds no replica/)
    for (const args of late) void broadcast(...args)
    await cluster.advance(3_000)
    assert.equal(watcher.members.get(script.id).status, 'left')
    await stopped
  })

  it('answers no fetch that has ended without it', async () => {
    const [a] = await start()
    await cutOff(cluster.peers[1], 0, () => void a.fetchSockets())
    const { marks } = cluster.peers[1].inspect()
    assert.deepEqual([marks['broadcast-received'], marks['broadcast-sent'] ?? 0], [1, 0])
  })

  it('lets a stop wait for a queue, but only for 30 s', async () => {
    await start()
    const [watcher, , , peer] = cluster.peers
    peer.messages.broadcast = () => new Promise(() => {})
    createEmitter(peer).emit('stuck')
    const stopped = peer.stop()
    await cluster.advance(1_000)
    assert.equal(watcher.members.get(peer.id).status, 'alive')
    await cluster.advance(30_000)
    await stopped
  })

  for (const role of ['leader', 'follower']) {
    it(`ends the session of a stopping ${role} at once, and then sends its queue`, async () => {
      const all = await start()
      const leader = await cluster.leader()
      const at = cluster.peers.findIndex((one) => (one === leader) === (role === 'leader'))
      const [peer, watcher] = [cluster.peers[at], cluster.peers[(at + 1) % 3]]
      const got = []
      all[(at + 1) % 3].on('row', (n) => got.push(n))
      await peer.state.create('/held', new Uint8Array(), { ephemeral: true })
      await cluster.until(() => watcher.state.local.get('/held'))
      const { broadcast } = peer.messages
      const slow = Promise.withResolvers()
      peer.messages.broadcast = (...args) => slow.promise.then(() => broadcast(...args))
      for (const n of [1, 2, 3]) all[at].serverSideEmit('row', n, Buffer.alloc(2 ** 23))
      const { signal } = peer.state.session
      const stopped = peer.stop()
      assert.ok(signal.aborted)
      await cluster.advance(1_000)
      assert.equal(watcher.state.local.get('/held'), undefined)
      await cluster.advance(10_000)
      assert.notEqual(await cluster.leader(), peer)
      slow.resolve()
      await cluster.until(() => watcher.members.get(peer.id).status === 'left')
      await stopped
      assert.deepEqual(got, [1, 2, 3])
    })
  }

  it('delivers a burst of events of 16 MiB in order', async () => {
    const [a, b] = await start()
    const far = await connect(b)
    const sent = [randomBytes(2 ** 24), 'small', 'é'.repeat(2 ** 23), Buffer.alloc(2 ** 24)]
    for (const value of sent) a.emit('file', value)
    await flush(a)
    assert.ok(sent.every((value, i) => Buffer.from(value).equals(Buffer.from(far.got[i][1]))))
  })

  it('fetches 20,000 sockets with large cookies', async () => {
    const [a, b] = await start()
    const handshake = { headers: { cookie: 'c'.repeat(2_000) } }
    const { sockets, adapter } = b.sockets
    // Real clients would need more file descriptors than most systems allow.
    for (let id = 0; id < 20_000; id++) {
      sockets.set(id, { id, handshake, rooms: new Set([id]) })
      adapter.addAll(id, [id])
    }
    const fetched = await a
      .timeout(25_000)
      .fetchSockets()
      .finally(() => sockets.clear())
    assert.equal(new Set(fetched.map(({ id }) => id)).size, 20_000)
  })

  it('warns about what it cannot send, and still serves its own clients', async () => {
    const [a] = await start()
    const near = await connect(a)
    a.serverSideEmit('large', Buffer.alloc(2 ** 25))
    assertWarned(/over 32 MiB/)
    a.serverSideEmit('number', 1n)
    assertWarned(/cannot encode.*BigInt/)
    await cluster.peers[0].stop()
    a.emit('still')
    await next(near, 'still')
    assertWarned(/cannot reach.*stopped/)
  })

  it('recovers a connection on the same replica, with the events of the others', async () => {
    const [a, b] = await start({ connectionStateRecovery: {} })
    const far = await connect(b)
    await flush(a)
    far.io.engine.close()
    await next(b.sockets.sockets.values().next().value, 'disconnect')
    a.emit('missed', 1)
    await a.fetchSockets()
    assert.equal(await next(far.connect(), 'missed'), 1)
  })

  it('refuses a promise and a second server, and warns if the metadata is full', async () => {
    await start()
    const [peer, , , spare] = cluster.peers
    assert.throws(() => createAdapter(Promise.resolve(peer)), /await createPeer/)
    await assert.rejects(serve(peer), { code: 'ERR_QUORATE_TOPIC_TAKEN' })
    await spare.members.setMetadata({ a: 'x'.repeat(500) })
    await serve(spare)
    await cluster.until(() => warnings.length > 0)
    assertWarned(/shorten the metadata/)
  })
})
