/** Processes join an in-memory cluster, do some work, and exit without `stop()`. */
import assert from 'node:assert/strict'
import { bytes, createPeer, uniqueCluster } from '@quorate/test-support/peers'
import { PeerProcess, startLimitMs } from '@quorate/test-support/processes/peer-process'
import { within } from '@quorate/test-support/until'
import type { Peer, PeerOptions } from 'quorate'

describe('short-lived peers', function () {
  this.timeout(120_000)
  const peers: Peer[] = []
  const processes: PeerProcess[] = []

  afterEach(async () => {
    await Promise.all(processes.splice(0).map((one) => one.kill()))
    await Promise.all(peers.splice(0).map((peer) => peer.stop()))
  })

  /** Returns the options for joining three voters. */
  async function bootstrapThree(): Promise<PeerOptions> {
    const shared = { cluster: uniqueCluster('short-lived'), transport: 'tcp', voters: 3 } as const
    for (let i = 0; i < 3; i++)
      peers.push(await createPeer({ ...shared, bootstrap: { expect: 3 } }))
    await within('they bootstrap', Promise.all(peers.map((peer) => peer.ready())), startLimitMs)
    return { ...shared, discovery: { lan: false, seeds: peers.map(({ address }) => address) } }
  }

  async function joinTwo(options: PeerOptions): Promise<void> {
    for (let i = 0; i < 2; i++) processes.push(await PeerProcess.start(options))
    await within('they are ready', Promise.all(processes.map((one) => one.ask('ready'))), 40_000)
  }

  it('without bootstrap take no vote from live voters', async () => {
    await joinTwo(await bootstrapThree())
    const [first] = peers as [Peer]
    assert.deepEqual([...first.inspect().voters].sort(), peers.map(({ id }) => id).sort())
    await Promise.all(processes.map((one) => one.kill()))
    await within('the voters write', first.state.set('/after', bytes('x')))
  })
})
