/**
 * A deployment that relies on readiness alone: it replaces the next process as soon as the previous
 * one is ready.
 */
import assert from 'node:assert/strict'
import { bytes, text, uniqueCluster } from '@quorate/test-support/peers'
import {
  bootstrapProcesses,
  PeerProcess,
  startLimitMs,
} from '@quorate/test-support/processes/peer-process'
import { within } from '@quorate/test-support/until'

describe('a rolling restart', function () {
  this.timeout(120_000)
  const processes = new Set<PeerProcess>()

  afterEach(async () => {
    for (const peer of processes) await peer.kill()
  })

  it('keeps in-memory data, although each process is killed without warning', async () => {
    const cluster = uniqueCluster('rolling')
    let running = await bootstrapProcesses(cluster, 3)
    for (const peer of running) processes.add(peer)
    const [first] = running as [PeerProcess, ...PeerProcess[]]
    await within('it is written', first.ask('state.set', '/a', bytes('kept')))
    for (const old of running) {
      await old.kill()
      const peer = await PeerProcess.start({ cluster, bootstrap: { expect: 3 } })
      processes.add(peer)
      await within('it is ready', peer.ask('ready'), startLimitMs)
      running = [...running.filter((one) => one !== old), peer]
    }
    for (const peer of running) {
      const entry = await within('it reads', peer.ask<{ value: Uint8Array }>('state.get', '/a'))
      assert.equal(text(entry.value), 'kept')
    }
  })

  it('keeps the quorum when all four processes are killed as soon as four new ones are ready', async () => {
    const cluster = uniqueCluster('rolling')
    const start = async () => {
      const peer = await PeerProcess.start({ cluster, bootstrap: { expect: 3 } })
      processes.add(peer)
      await within('it is ready', peer.ask('ready'), startLimitMs)
      return peer
    }
    const voters = await bootstrapProcesses(cluster, 3)
    for (const peer of voters) processes.add(peer)
    const learner = await start()
    await within('it is written', learner.ask('state.set', '/a', bytes('kept')))
    const fresh = await Promise.all(Array.from({ length: 4 }, start))
    await Promise.all([...voters, learner].map((old) => old.kill()))
    for (const peer of fresh) {
      const entry = await within('it reads', peer.ask<{ value: Uint8Array }>('state.get', '/a'))
      assert.equal(text(entry.value), 'kept')
    }
  })
})
