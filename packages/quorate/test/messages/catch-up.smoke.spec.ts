import assert from 'node:assert/strict'
import { createTestCluster } from '@quorate/testing'

function listen(peer, topic, catchUp) {
  const [values, losses] = [[], []]
  const onLoss = (from) => from !== peer.id && losses.push(from)
  peer.messages.json.handle(topic, (value) => values.push(value), { catchUp, onLoss })
  return { values, losses }
}

describe('a handler with catchUp', () => {
  it('gets the broadcasts of a stall, which another handler of its peer does not', async () => {
    await using cluster = await createTestCluster()
    const [a, b] = cluster.peers
    const [commands, events] = [listen(b, 'commands', false), listen(b, 'events', true)]
    const broadcast = (value) => {
      for (const topic of ['commands', 'events']) void a.messages.json.broadcast(topic, value)
      return cluster.advance(1_000)
    }
    await broadcast(0)
    cluster.pause(b)
    await cluster.until(() => a.members.get(b.id).status === 'dead')
    for (let i = 1; i < 10; i++) await broadcast(i)
    cluster.resume(b)
    await cluster.until(() => events.values.length === 10)
    await broadcast(10)
    assert.deepEqual(events, { values: [...Array(11).keys()], losses: [] })
    assert.deepEqual(commands, { values: [0, 10], losses: [a.id] })
  })

  it('is refused unless the option is a boolean', async () => {
    await using cluster = await createTestCluster({ size: 1 })
    assert.throws(() => listen(cluster.peers[0], 't', 'last'), /catchUp must be true or false/)
  })
})
