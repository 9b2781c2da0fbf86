import assert from 'node:assert/strict'
import { once } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'
import { mayBeWorker } from '@quorate/test-support/each-thread'
import { createPeer, uniqueCluster } from '@quorate/test-support/peers'
import { until, within } from '@quorate/test-support/until'
import type { Peer } from 'quorate'

describe('whileLeading on real peers', function () {
  this.timeout(120_000)

  for (const worker of mayBeWorker ? [false, true] : [false]) {
    it(`ends before the next leader's call, after a transfer, a drain and a stop (worker: ${worker})`, async () => {
      const options = { cluster: uniqueCluster('leading'), bootstrap: { expect: 3 }, worker }
      // With these timeouts, a busy machine causes no election, which would not wait for the call.
      const start = () => createPeer({ ...options, timing: 'wan' })
      await using stack = new AsyncDisposableStack()
      const peers = (await Promise.all([start(), start(), start()])).map((one) => stack.use(one))
      await within('all are ready', Promise.all(peers.map((peer) => peer.ready())), 60_000)
      const events = []
      let working: Peer | undefined
      for (const peer of peers) {
        void peer.whileLeading(async ({ signal }) => {
          working = peer
          events.push('start')
          await once(signal, 'abort')
          await sleep(300)
          await peer.state.text.set('/progress', peer.id)
          events.push('end')
        })
      }
      const other = (leader) => peers.find((peer) => peer !== leader)
      for (const handOver of [
        (leader) => leader.transferLeadership(other(leader).id),
        (leader) => leader.drain(),
        (leader) => leader.stop(),
      ]) {
        const leader = await until('a leader works', () => working, 30_000)
        await within('the leader has handed over', handOver(leader), 30_000)
        await until('the next leader works', () => working !== leader, 30_000)
        assert.equal((await working.state.text.get('/progress'))?.value, leader.id)
      }
      assert.deepEqual(events, ['start', 'end', 'start', 'end', 'start', 'end', 'start'])
    })

    it(`saves what the handlers did, while a caller sees no failure (worker: ${worker})`, async () => {
      const options = { cluster: uniqueCluster('leading'), timing: 'wan', transport: 'tcp' }
      const start = () => createPeer({ ...options, bootstrap: { expect: 3 }, worker })
      await using stack = new AsyncDisposableStack()
      const peers = (await Promise.all([start(), start(), start()])).map((one) => stack.use(one))
      const caller = stack.use(await createPeer({ ...options, voter: false }))
      await within(
        'all are ready',
        Promise.all([...peers, caller].map((one) => one.ready())),
        60_000,
      )
      const runningAtAbort = []
      let serving: Peer | undefined
      for (const peer of peers) {
        let running = 0
        peer.messages.json.handle('order', async (_, { signal }) => {
          serving = peer
          running++
          await sleep(300, undefined, { signal }).finally(() => running--)
          return 'done'
        })
        void peer.whileLeading(async ({ signal }) => {
          await once(signal, 'abort')
          runningAtAbort.push(running)
        })
      }
      const replies = []
      const ask = () => caller.messages.json.request('leader', 'order', null).catch(String)
      const timer = stack.use(setInterval(() => replies.push(ask()), 20))
      for (const handOver of [
        (leader) => leader.transferLeadership(peers.find((peer) => peer !== leader).id),
        (leader) => leader.drain(),
      ]) {
        const leader = await until('a leader serves', () => serving, 30_000)
        await within('the leader has handed over', handOver(leader), 30_000)
        await until('the next leader serves', () => serving !== leader, 30_000)
      }
      clearInterval(timer)
      const results = await within('all are answered', Promise.all(replies), 30_000)
      assert.deepEqual([[...new Set(results)], runningAtAbort], [['done'], [0, 0]])
    })
  }
})
