import assert from 'node:assert/strict'
import { subscribe, unsubscribe } from 'node:diagnostics_channel'
import { once } from 'node:events'
import { closeSync, openSync } from 'node:fs'
import { connect, createServer } from 'node:net'
import { PassThrough } from 'node:stream'
import { parseAddress } from '@quorate/kernel'
import { skipOn } from '@quorate/kernel/skip-on'
import { maxDistance } from '../../src/lifelines/descriptors.ts'
import { HeldLines } from '../../src/lifelines/held-lines.ts'
import { tryReset } from '../../src/lifelines/loopback-trial.ts'
import { lifelineObstacle } from '../../src/lifelines/obstacle.ts'
import { maxAwaited, maxUndecided, WatchedLines } from '../../src/lifelines/watched-lines.ts'
import { until } from '../support/until.ts'
import { closeAll, link, record } from '../support/world.ts'

const events = (peer) => peer.of('lifeline').map(({ event }) => event)

async function watchingVoter(holder) {
  const voter = await record({ hasLifelines: true })
  const token = voter.ports.lifelines.newToken()
  voter.ports.lifelines.perform({ type: 'watch', token, holder })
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

  it('come with a trial under its own token, which is reset while both stay open', async () => {
    const { voter, token } = await watchingVoter()
    voter.ports.lifelines.perform({ type: 'watch', token: 'trial' })
    const holder = await record({ hasLifelines: true })
    const { address } = voter.ports
    holder.ports.lifelines.perform({ type: 'dial', token, address, trialToken: 'trial' })
    await Promise.all([holder.nth('lifeline'), voter.nth('lifeline', 3)])
    const ends = voter.of('lifeline').filter(({ event }) => event !== 'accepted')
    assert.deepEqual(
      ends.map((end) => `${end.token} ${end.event}`),
      ['trial reset'],
    )
    assert.deepEqual(events(holder), ['dialled'])
  })

  it('are not opened if the holder gives them up during the trial on loopback', async () => {
    const { voter, holder } = await openPair()
    const { address } = voter.ports
    for (const token of ['given up', 'kept']) {
      voter.ports.lifelines.perform({ type: 'watch', token })
      holder.ports.lifelines.perform({ type: 'dial', token, address })
    }
    holder.ports.lifelines.perform({ type: 'reset', token: 'given up' })
    assert.equal((await holder.nth('lifeline', 1)).token, 'kept')
    assert.ok(voter.of('lifeline').every(({ token }) => token !== 'given up'))
  })

  /** Dials two pairs at once, while the free descriptors lie far apart. */
  async function dialAmongHoles(onSocket = () => {}) {
    const { voter } = await watchingVoter()
    const files = Array.from({ length: 6 * (maxDistance + 1) }, () => openSync('/dev/null', 'r'))
    const holes = files.filter((_, i) => i % (maxDistance + 1) === maxDistance).slice(0, 5)
    const [lines, inputs] = [[], []]
    const held = new HeldLines((input) => inputs.push(input))
    const collect = ({ socket }) => onSocket(lines.push(socket), files)
    for (const hole of holes) closeSync(files.splice(files.indexOf(hole), 1)[0])
    subscribe('net.client.socket', collect)
    try {
      for (const token of ['a', 'b']) {
        voter.ports.lifelines.perform({ type: 'watch', token })
        held.perform({ type: 'dial', token, address: voter.ports.address })
      }
      await new Promise((resolve) => process.nextTick(resolve))
      const descriptors = lines.map((line) => line._handle?.fd)
      files.push(openSync('/dev/null', 'r'))
      const isHoleFree = files.at(-1) <= holes[0]
      await until('both dials have ended', () => inputs.length === 2)
      return { descriptors, inputs, isHoleFree }
    } finally {
      unsubscribe('net.client.socket', collect)
      held.perform({ type: 'reset' })
      for (const file of files) closeSync(file)
    }
  }

  it('get descriptors that are close together, and leave the others free', async () => {
    const { descriptors, inputs, isHoleFree } = await dialAmongHoles()
    const [a, b, c, d] = descriptors
    assert.ok(Math.max(Math.abs(a - b), Math.abs(c - d)) <= maxDistance, `${descriptors}`)
    assert.deepEqual([inputs.map(({ event }) => event), isHoleFree], [['dialled', 'dialled'], true])
  })

  it('count as lost if other code takes the descriptors between them', async () => {
    const take = (files) => {
      for (let i = 0; i <= maxDistance; i++) files.push(openSync('/dev/null', 'r'))
    }
    const { inputs } = await dialAmongHoles(
      (count, files) => count === 2 && process.nextTick(take, files),
    )
    const { event, cause } = inputs.find(({ token }) => token === 'a')
    assert.deepEqual([event, cause], ['lost', 'descriptors'])
  })

  it("may send their token late, from the holder's host", async () => {
    const { voter, token, target } = await watchingVoter('127.0.0.2:1')
    const line = open(target)
    // A stranger would have gone on to libp2p after 1 s.
    await new Promise((resolve) => setTimeout(resolve, 1_300))
    line.write(token)
    assert.equal((await voter.nth('lifeline')).event, 'accepted')
  })

  it('blame a blocked thread, and not the network, if the voter has not waited', async () => {
    const impatient = createServer((socket) => socket.destroy())
    await once(impatient.listen(0, '127.0.0.1').unref(), 'listening')
    const inputs = []
    const held = new HeldLines((input) => inputs.push(input))
    held.perform({ type: 'dial', token: 'any', address: `127.0.0.1:${impatient.address().port}` })
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1_050)
    await until('the holder has noticed', () => inputs.length > 0)
    held.perform({ type: 'reset' })
    impatient.close()
    assert.equal(inputs[0].cause, 'busy')
  })

  it('need a kernel that resets a connection when asked to', async () => {
    assert.equal(await tryReset('127.0.0.1'), true)
    assert.equal(await tryReset('127.0.0.1', (socket) => socket.destroy()), false)
  })

  it("bound the silent connections of a holder's host, and no other host displaces them", () => {
    const lines = new WatchedLines()
    lines.watch('token', '10.0.0.1:7400')
    const passed = { '::ffff:10.0.0.1': 0, '10.0.0.2': 0 }
    for (const remoteAddress of Object.keys(passed)) {
      for (let i = 0; i < 10 * maxAwaited; i++) {
        const socket = Object.defineProperty(new PassThrough(), 'remoteAddress', {
          value: remoteAddress,
        })
        lines.screen(socket, () => passed[remoteAddress]++)
      }
    }
    const kept = Object.values(passed).map((count) => 10 * maxAwaited - count)
    lines.dropAll()
    assert.deepEqual(kept, [maxAwaited, maxUndecided])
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
