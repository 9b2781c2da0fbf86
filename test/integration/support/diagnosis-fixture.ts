/** Tests that fail beside real peers. `leftovers.real.spec.ts` runs them in a mocha of its own. */
import assert from 'node:assert/strict'
import { bootstrapPeers, createPeer, uniqueCluster } from '@quorate/test-support/peers'
import { PeerProcess } from '@quorate/test-support/processes/peer-process'
import { Replicas } from '@quorate/test-support/processes/replicas'

const alone = (name) => ({
  name,
  cluster: uniqueCluster('diagnosis'),
  discovery: { lan: false },
  bootstrap: { expect: 1 },
})

describe('a suite that kills its processes', function () {
  this.timeout(60_000)
  const replicas = new Replicas(alone('replica'))
  let processes = []

  afterEach(() => Promise.all([replicas.kill(), ...processes.map((one) => one.kill())]))

  it('passes', async () => {
    await using peer = await createPeer(alone('earlier'))
    await peer.ready()
  })

  it('fails', async () => {
    replicas.start()
    processes = await Promise.all(['child', 'hung'].map((name) => PeerProcess.start(alone(name))))
    await using peer = await createPeer(alone('own'))
    await Promise.all([
      peer.ready(),
      replicas.writing(),
      ...processes.map((one) => one.ask('ready')),
    ])
    processes[1].ask('hang').catch(() => {})
    assert.fail('on purpose')
  })
})

describe('a suite whose hook fails', () => {
  before(async () => {
    await bootstrapPeers(1, alone(''))
    assert.fail('on purpose')
  })

  it('never runs', () => assert.fail())
})
