import assert from 'node:assert/strict'
import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import { once } from 'node:events'
import { connect, createServer } from 'node:net'
import { parseAddress } from '@quorate/kernel'
import { skipOn } from '@quorate/kernel/skip-on'
import { lifelineObstacle } from '../../src/lifelines/obstacle.ts'
import { maxUndecided } from '../../src/lifelines/watched-lines.ts'
import { until } from '../support/until.ts'
import { closeAll, link, record } from '../support/world.ts'

const events = (peer) => peer.of('lifeline').map(({ event }) => event)

async function watchingVoter() {
  const voter = await record({ hasLifelines: true })
  const token = voter.ports.lifelines.newToken()
  voter.ports.lifelines.perform({ type: 'watch', token })
  return { voter, token, target: parseAddress(voter.ports.address) }
}

async function openPair() {
  const { voter, token } = await watchingVoter()
  const holder = await record({ hasLifelines: true })
  holder.ports.lifelines.perform({ type: 'dial', token, address: voter.ports.address })
  return { voter, holder, token, dialled: await holder.nth('lifeline') }
}

describe('the lines of a pair', () => {
  const sockets = []
  const open = (target) => {
    const socket = connect(target).on('error', () => {})
    sockets.push(socket)
    return socket.resume()
  }

  beforeEach(function () {
    skipOn(this, { win32: 'it has no lifelines', darwin: 'it has no lifelines' })
  })
  afterEach(async () => {
    for (const socket of sockets.splice(0)) socket.destroy()
    await closeAll()
  })

  it('have the same names at both ends', async () => {
    const { voter, dialled } = await openPair()
    const accepted = voter.of('lifeline').map(({ line }) => line)
    assert.deepEqual(accepted.sort(), [dialled.drained, dialled.unread].sort())
  })

  for (const [how, end] of Object.entries({
    'gives the pair up': (ports, token) => ports.lifelines.perform({ type: 'reset', token }),
    'closes its ports': (ports) => ports.close(),
  })) {
    it(`are both reset when the holder ${how}`, async () => {
      const { voter, holder, token } = await openPair()
      await end(holder.ports, token)
      await voter.nth('lifeline', 3)
      assert.deepEqual(events(voter), ['accepted', 'accepted', 'reset', 'reset'])
    })
  }

  for (const [how, destroy] of Object.entries({
    'without an error': (socket) => socket.destroy(),
    'with an error': (socket) => socket.destroy(new Error('shutting down')),
    'after ending it': (socket) => socket.end().destroy(),
  })) {
    it(`are both reset when other code destroys every socket, ${how}`, async () => {
      const seen = []
      const collect = ({ socket }) => seen.push(socket)
      subscribe('net.client.socket', collect)
      const { voter, holder } = await openPair().finally(() =>
        unsubscribe('net.client.socket', collect),
      )
      for (const socket of seen) destroy(socket)
      await voter.nth('lifeline', 3)
      assert.deepEqual(events(voter), ['accepted', 'accepted', 'reset', 'reset'])
      await until('the holder has noticed', () => events(holder).includes('lost'))
    })
  }

  it('are not held on WSL 1', () => {
    assert.equal(lifelineObstacle(process, '4.4.0-19041-Microsoft'), 'platform')
    assert.equal(lifelineObstacle(process, '5.15.153.1-microsoft-standard-WSL2'), undefined)
  })

  it('stay open at the holder when the other end closes them', async () => {
    const ended = []
    const proxy = createServer({ allowHalfOpen: true }, (socket) => {
      sockets.push(socket)
      socket.on('end', () => ended.push('closed')).on('error', () => ended.push('reset'))
      socket.resume().end('..')
    })
    await once(proxy.listen(0, '127.0.0.1').unref(), 'listening')
    const holder = await record({ hasLifelines: true })
    const address = `127.0.0.1:${proxy.address().port}`
    holder.ports.lifelines.perform({ type: 'dial', token: 'any', address })
    await until('the holder has noticed', () => events(holder).includes('lost'))
    await new Promise((resolve) => setTimeout(resolve, 200))
    assert.deepEqual(ended, [])
    proxy.close()
  })

  it('are void once they carry data, and a token admits no third one', async () => {
    const { voter, token, target } = await watchingVoter()
    const [first, second, third] = [open(target), open(target), open(target)]
    for (const line of [first, second]) line.write(token)
    await voter.nth('lifeline', 1)
    third.write(token)
    await until('libp2p has ended the third', () => third.destroyed)
    first.write('x')
    await voter.nth('lifeline', 2)
    assert.deepEqual(events(voter), ['accepted', 'accepted', 'broken'])
  })

  it('share the port with links, also while a token is offered', async () => {
    const { voter } = await watchingVoter()
    await link(await record(), voter.ports)
    assert.deepEqual(events(voter), [])
  })

  it('let no silent stranger keep a connection', async () => {
    const { voter, target } = await watchingVoter()
    const strangers = Array.from({ length: 3 * maxUndecided }, () => open(target))
    await until('all are ended', () => strangers.every(({ destroyed }) => destroyed))
    assert.ok(voter.ports.counters.inboundTurnedAway > 0, "libp2p's limits have applied")
  })
})

describe('a process holds no lifelines', () => {
  const node = { platform: 'linux', versions: {}, env: {} }
  for (const [what, facts, obstacle] of [
    ['outside Linux', { platform: 'darwin' }, 'platform'],
    ['on Bun', { versions: { bun: '1' } }, 'platform'],
    ['with io_uring', { env: { UV_USE_IO_URING: '1' } }, 'io-uring'],
    ['unless io_uring is off', { env: { UV_USE_IO_URING: '0' } }, undefined],
  ]) {
    it(what, () => assert.equal(lifelineObstacle({ ...node, ...facts }), obstacle))
  }
})
