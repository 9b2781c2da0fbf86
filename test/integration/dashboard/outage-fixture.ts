/** Three voters on disk, of which a test can kill two. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { lock } from '@quorate/recipes'
import { mayBeWorker } from '@quorate/test-support/each-thread'
import { transport } from '@quorate/test-support/each-transport'
import { bytes, createPeer, uniqueCluster } from '@quorate/test-support/peers'
import { Forked } from '@quorate/test-support/processes/child'
import { PeerProcess } from '@quorate/test-support/processes/peer-process'
import { until } from '@quorate/test-support/until'
import type { Peer, PeerOptions } from 'quorate'
import { failItems } from './jobs-fixture.ts'

export type Doomed = Awaited<ReturnType<typeof startDoomed>>

/** Longer than a chunk of a copy, and not text. */
export const largeValue = Uint8Array.from({ length: 300_000 }, (_, i) => i % 251)

/** `alpha` holds the lock `migrate`, for which `gamma` waits. `gamma` survives. */
export async function startDoomed() {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-outage-'))
  const shared = {
    cluster: uniqueCluster('outage'),
    transport,
    timing: { sessionTimeoutMs: 20_000 },
  }
  const optionsOf = (name: string, seeds: string[]): PeerOptions => ({
    ...shared,
    name,
    bootstrap: { expect: 3 },
    storage: { directory: join(folder, name) },
    discovery: { lan: false, seeds },
  })
  const gamma = await createPeer({ ...optionsOf('gamma', []), worker: mayBeWorker, logger })
  const seeds = [gamma.address]
  const program = join(import.meta.dirname, 'outage-program.ts')
  const alpha = new Forked<{ type: 'holding' }>(
    program,
    [JSON.stringify(optionsOf('alpha', seeds))],
    { limitMs: 60_000 },
  )
  let beta = await PeerProcess.start(optionsOf('beta', seeds))
  await alpha.next('holding')
  await gamma.state.set('/config/limit', bytes('100'))
  await gamma.state.set('/large', largeValue)
  await failItems(gamma, 'mail', ['order-17'], 'no such user')
  lock(gamma, 'migrate')
    .acquire()
    .catch(() => {})
  await until('gamma waits', async () => (await lock(gamma, 'migrate').queue()).length === 2)
  const observers: Peer[] = []
  return {
    gamma,
    async observe(name: string): Promise<Peer> {
      const discovery = { lan: false, seeds }
      const observer = await createPeer({
        ...shared,
        name,
        voter: false,
        discovery,
        worker: mayBeWorker,
        logger,
      })
      observers.push(observer)
      return observer
    },
    async killMajority(): Promise<void> {
      await Promise.all([alpha.kill(), beta.kill()])
      const dead = () => gamma.members.list().filter(({ status }) => status === 'dead')
      await until('gamma is alone', () => !gamma.quorum.isAvailable && dead().length === 2, 30_000)
    },
    async restartBeta(): Promise<void> {
      beta = await PeerProcess.start(optionsOf('beta', seeds))
    },
    async stop(): Promise<void> {
      await Promise.all(observers.map((observer) => observer.stop()))
      await gamma.stop()
      await Promise.all([alpha.kill(), beta.kill()])
      rmSync(folder, { recursive: true, force: true, maxRetries: 5 })
    },
  }
}

/** The outage is on purpose, so its warnings are noise. */
export const logger = { debug() {}, info() {}, warn() {}, error() {} }
