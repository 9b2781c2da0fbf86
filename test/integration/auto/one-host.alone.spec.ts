/** The leader must see the end of three processes within its lease of 331 ms, so these tests run alone. */
import assert from 'node:assert/strict'
import { onEachTransport } from '@quorate/test-support/each-transport'
import { leaderFirst, Replicas } from '@quorate/test-support/processes/replicas'
import { until } from '@quorate/test-support/until'

onEachTransport("bootstrap 'auto' on one host", function (transport) {
  this.timeout(120_000)
  let replicas: Replicas

  beforeEach(() => {
    replicas = new Replicas({
      timing: { sessionTimeoutMs: 3_000 },
      discovery: { lan: false },
      transport,
    })
  })
  afterEach(() => replicas.kill())

  it('a leader that outlives three of five voters goes on without a recovery', async () => {
    const all = [1, 2, 3, 4, 5].map(() => replicas.start())
    await replicas.writing()
    await until('all five vote', () => all.every(({ lastWrite }) => lastWrite?.voters === 5))
    const ordered = await leaderFirst(all)
    const survivors = ordered.slice(0, 2)
    const identities = () =>
      survivors.map(({ lastWrite: one }) => `${one?.cluster} ${one?.session}`)
    const before = identities()
    await replicas.kill(ordered.slice(2))
    await replicas.writing()
    await replicas.held()
    assert.deepEqual(identities(), before)
    for (const { lastWrite, recoveries } of survivors) {
      assert.deepEqual([lastWrite?.voters, lastWrite?.names.length, recoveries], [1, 5, []])
    }
    const added = replicas.start()
    await until('three replicas vote', () => added.lastWrite?.voters === 3, 60_000)
    replicas.assertOneHolder()
  })
})
