import assert from 'node:assert/strict'
import { clusterWithWarnings, settled } from './support.ts'

const numbers = (count) => Array.from({ length: count }, (_, i) => i)

/** A handler that waits for a database, which does not answer until `resolve`. */
function audit(peer, topic = 'audit') {
  const { promise, resolve } = Promise.withResolvers()
  const events = []
  const fn = async (value) => {
    events.push(value)
    await promise
  }
  const handler = peer.messages.json.handle(topic, fn, { onLoss: () => events.push('loss') })
  return { events, resolve, handler }
}

async function flood(peer, count) {
  for (const i of numbers(count)) await peer.messages.json.broadcast('audit', i)
}

describe('a stuck topic', () => {
  it('warns, holds up no other topic or request, and keeps its order', async () => {
    await using cluster = await clusterWithWarnings()
    const [a, b] = cluster.peers
    const [stuck, other] = [audit(b), audit(b, 'price')]
    other.resolve()
    await settled(cluster, flood(a, 3_000))
    await a.messages.json.broadcast('price', 'tea')
    await settled(cluster, a.messages.json.request(b.id, 'price', 'milk'))
    assert.deepEqual([other.events, stuck.events.length], [['tea', 'milk'], 1_024])
    assert.equal(cluster.warnings.length, 1)
    assert.match(cluster.warnings[0], /"audit" is stuck: none of its 1024 running/)
    stuck.resolve()
    await a.messages.json.broadcast('audit', 3_000)
    await cluster.until(() => stuck.events.length > 3_000)
    assert.deepEqual(stuck.events, numbers(3_001))
  })

  it('loses only its own broadcasts beyond its bound, and says so at once and in order', async () => {
    await using cluster = await clusterWithWarnings()
    const [a, b] = cluster.peers
    const [stuck, other] = [audit(b), audit(b, 'price')]
    other.resolve()
    await settled(cluster, flood(a, 170_000))
    await settled(cluster, a.messages.json.request(b.id, 'price', 'tea'))
    assert.deepEqual([other.events, stuck.events.splice(0).slice(1_024)], [['tea'], ['loss']])
    stuck.resolve()
    await cluster.until(() => stuck.events.at(-1) === 'loss')
    assert.deepEqual(stuck.events, [...numbers(1_024 + 16_384).slice(1_024), 'loss'])
  })

  it('paces its sender again when it is only slow, and loses nothing', async () => {
    await using cluster = await clusterWithWarnings()
    const [a, b] = cluster.peers
    const seen = []
    const fn = ([i]) =>
      new Promise((resolve) => b.jobs.time.setTimeout(resolve, seen.push(i) <= 32 ? 3_000 : 200))
    b.messages.handle('audit', fn, { onLoss: () => seen.push('loss') })
    await cluster.advance(1_000)
    const send = async (some) => {
      for (const i of some) await a.messages.broadcast('audit', new Uint8Array(2 ** 19).fill(i))
    }
    await settled(cluster, send(numbers(90)))
    await cluster.until(() => seen.length > 32)
    await settled(cluster, send(numbers(220).slice(90)))
    await cluster.until(() => seen.length >= 220)
    assert.deepEqual(seen, numbers(220))
  })

  it('frees its senders when its handler is removed', async () => {
    await using cluster = await clusterWithWarnings()
    const [a, b] = cluster.peers
    const [stuck, other] = [audit(b), audit(b, 'price')]
    await flood(a, 1_100)
    await a.messages.json.broadcast('price', 'tea')
    await cluster.until(() => stuck.events.length === 1_024)
    stuck.handler.stop()
    await cluster.until(() => other.events.length === 1)
    stuck.resolve()
    other.resolve()
    await cluster.advance(2_000)
    assert.deepEqual([stuck.events.length, cluster.warnings], [1_024, []])
  })
})

describe('a slow topic', () => {
  it('paces a peer that sends to itself', async () => {
    await using cluster = await clusterWithWarnings({ size: 1 })
    const [a] = cluster.peers
    let [started, mostWaiting] = [0, 0]
    a.messages.handle('t', () => {
      started++
      return new Promise((resolve) => a.jobs.time.setTimeout(resolve, 200))
    })
    const send = async () => {
      for (const sent of numbers(160)) {
        await a.messages.send(a.id, 't', new Uint8Array(2 ** 20))
        mostWaiting = Math.max(mostWaiting, sent - started)
      }
    }
    await settled(cluster, send())
    await cluster.until(() => started === 160)
    assert.ok(mostWaiting <= 1, `${mostWaiting} messages waited`)
  })
})
