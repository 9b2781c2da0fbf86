import assert from 'node:assert/strict'
import { onEachTransport } from '@quorate/test-support/each-transport'
import { bytes, text, uniqueCluster } from '@quorate/test-support/peers'
import {
  bootstrapProcesses,
  leaderAmong,
  PeerProcess,
} from '@quorate/test-support/processes/peer-process'
import { until, within } from '@quorate/test-support/until'

const kilobytes = 256
const large = new Uint8Array(kilobytes * 1_024).fill(7)

onEachTransport('streams under strain', function (transport) {
  this.timeout(120_000)
  // Several peers copy up to 25 MiB at once, which takes seconds over QUIC on a busy machine. Over TCP,
  // the limit is below the link timeout, so a leader that waits for a dead peer fails.
  const copyMs = transport === 'quic' ? 30_000 : 8_000
  let processes: PeerProcess[] = []

  afterEach(async () => {
    for (const peer of processes) await peer.kill()
    processes = []
  })

  it('peers that are killed in mid-stream do not affect the others', async () => {
    const cluster = uniqueCluster('mid-stream')
    const initialVoters = await bootstrapProcesses(cluster, 3, transport)
    processes.push(...initialVoters)
    const { leader } = await leaderAmong(initialVoters)
    for (let i = 0; i < 20; i++) await leader.ask('state.set', `/before/${i}`, large)

    for (let round = 0; round < 4; round++) {
      const joiner = await PeerProcess.start({ cluster, transport, name: `joiner-${round}` })
      processes.push(joiner)
      const writes = Array.from({ length: 20 }, (_, i) =>
        leader.ask('state.set', `/during/${i}`, large),
      )
      // When it dies, it is receiving either the snapshot or the writes that follow it.
      if (round > 1) await within('it joins', joiner.ask('ready'), copyMs)
      else await until('it is known', async () => knows(leader, joiner))
      joiner.signal('SIGKILL')
      await within('the writes are acknowledged', Promise.all(writes), copyMs)
    }
    await leaderAmong(initialVoters)
    for (const peer of initialVoters) {
      await peer.ask('state.sync')
      for (let i = 0; i < 20; i++) {
        const entry = await peer.ask<{ value: Uint8Array } | undefined>(
          'state.local.get',
          `/during/${i}`,
        )
        assert.deepEqual(entry?.value.length, large.length)
      }
    }
    await Promise.all(initialVoters.map((peer) => peer.stop()))
  })

  it('a follower that stops reading fills its buffers, and catches up when it wakes', async () => {
    processes = await bootstrapProcesses(uniqueCluster('full'), 3, transport)
    const { leader, others } = await leaderAmong(processes)
    const [sleeper, awake] = others
    assert.ok(sleeper !== undefined && awake !== undefined)
    sleeper.signal('SIGSTOP')
    // 64 MiB for a peer that reads nothing, which is more than any buffer may hold.
    const writes = 256
    const inFlight = 16
    for (let n = 0; n < writes; n += inFlight) {
      const some = Array.from({ length: inFlight }, (_, i) =>
        leader.ask('state.set', `/large/${(n + i) % 20}`, large),
      )
      await within('writes are acknowledged without the paused follower', Promise.all(some))
    }
    await leader.ask('state.set', '/last', bytes('done'))
    sleeper.signal('SIGCONT')
    const hasCaughtUp = async () => {
      const entry = await sleeper.ask<{ value: Uint8Array } | undefined>('state.local.get', '/last')
      return text(entry?.value) === 'done'
    }
    await until('the paused follower has caught up', hasCaughtUp, copyMs)
    await Promise.all(processes.map((peer) => peer.stop()))
  })
})

async function knows(peer: PeerProcess, other: PeerProcess): Promise<boolean> {
  return (await peer.ask('members.get', other.id)) !== undefined
}
