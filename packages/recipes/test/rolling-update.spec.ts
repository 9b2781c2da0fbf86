/** When k new replicas are ready, any k old ones may be killed at once. */
import assert from 'node:assert/strict'
import { lanTiming } from '@quorate/kernel'
import { onPorts, Peer } from '@quorate/peer'
import { addressOf, SimulatedDisk, SimulatedProcess } from '@quorate/simulator/world'
import { type PeerRun, quietLogger, SimulatedCluster } from './support/cluster.ts'
import { unslicedTime } from './support/world-time.ts'

describe('a rolling update of an in-memory cluster', function () {
  this.timeout(30_000)

  const updates = [
    [3, 2],
    [3, 3],
    [6, 4],
  ] as const
  const seeds = [0, 100, 200]
  for (const [replicas, surge, seed] of seeds.flatMap((s) =>
    updates.map((u) => [...u, s] as const),
  )) {
    it(`survives the loss of ${surge} of ${replicas} old replicas once ${surge} new ones are ready (seed ${seed})`, async () => {
      const cluster = new SimulatedCluster(seed + replicas + surge, 0)
      let machines = 0
      const startReady = async (count: number, expect?: number) => {
        const runs = Array.from({ length: count }, () => start(cluster, ++machines, expect))
        let ready = 0
        for (const { peer } of runs) void peer.ready().then(() => ready++)
        // This is less than the time after which `ready()` stops waiting for the voters.
        await cluster.until('they are ready', () => ready === count, 8_000)
        return runs
      }
      const old = [...(await startReady(3, 3)), ...(await startReady(replicas - 3))]
      // Only a peer with `bootstrap` may take the vote of a live one.
      const fresh = await startReady(surge, 3)

      const [{ peer }] = fresh as [PeerRun]
      const { voters } = peer.inspect()
      const votes = (run: PeerRun) => Number(voters.includes(run.peer.id))
      for (const { process } of old.sort((a, b) => votes(b) - votes(a)).slice(0, surge)) {
        process.kill()
        cluster.close(process)
      }
      let isWritten = false
      void peer.state.set('/after', new Uint8Array(1)).then(() => {
        isWritten = true
      })
      await cluster.until('a write succeeds', () => isWritten, 4_000)
      assert.equal(peer.inspect().cluster.epoch, 1)
    })
  }
})

function start(cluster: SimulatedCluster, machine: number, expect: number | undefined): PeerRun {
  const { world } = cluster
  const process = new SimulatedProcess({
    world,
    id: `id-${machine}`,
    boot: { counter: 1, nonce: `${machine}` },
    address: addressOf(machine, 7_000),
    machine,
    cluster: 'simulated',
    clockStart: 1_000,
    clockRate: 1,
    wallOffset: 0,
    stepped: () => {},
  })
  const disk = new SimulatedDisk({ world, kind: 'memory', latencyMs: () => 0 })
  const bootstrap = expect === undefined ? undefined : { expect }
  const settings = {
    cluster: 'simulated',
    bootstrap,
    timing: lanTiming,
    time: unslicedTime,
    logger: quietLogger,
  }
  return { process, peer: new Peer(onPorts(cluster.portsOf(process, disk), settings), settings) }
}
