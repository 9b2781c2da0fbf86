import assert from 'node:assert/strict'
import { setTimeout as delay } from 'node:timers/promises'
import { Lan } from '@quorate/test-support/net/lan'
import { uniqueCluster } from '@quorate/test-support/peers'
import { PeerProcess } from '@quorate/test-support/processes/peer-process'
import { until } from '@quorate/test-support/until'
import { inspected, longMs, secret } from './hosts.ts'

describe('a neighbour with the same cluster name and another secret', function () {
  this.timeout(120_000)
  const peers: PeerProcess[] = []
  let lan: Lan

  before(() => {
    lan = new Lan(3)
  })

  after(async () => {
    for (const peer of peers) await peer.kill()
    await lan.remove()
  })

  it("does not end the wait of a new peer with host: 'lan'", async () => {
    const options = { cluster: uniqueCluster('shop'), listen: { host: 'lan', port: 7_400 } }
    const till = { ...options, secret, bootstrap: { expect: 2 } }
    peers.push(await PeerProcess.start({ ...options, secret: `not ${secret}` }, lan.enter(1)))
    const early = await PeerProcess.start(till, lan.enter(2))
    peers.push(early)
    const outcome = early.ask('ready').then(() => 'ready', String)
    const isRefused = async () => ((await inspected(early)).network.admissionsFailed ?? 0) > 0
    await until('the neighbour refuses it', isRefused, longMs)
    assert.equal(await Promise.race([outcome, delay(1_000, 'waiting')]), 'waiting')
    peers.push(await PeerProcess.start(till, lan.enter(3)))
    assert.equal(await outcome, 'ready')
  })
})
