/** A replica with `bootstrap: 'auto'` whose options differ from the settings of its cluster. */
import assert from 'node:assert/strict'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { mayBeWorker } from '@quorate/test-support/each-thread'
import { bytes, createPeer, stopAll, text, uniqueCluster } from '@quorate/test-support/peers'
import { collectStderr } from '@quorate/test-support/stderr'
import { until, within } from '@quorate/test-support/until'
import type { Logger, Peer, PeerOptions } from 'quorate'

const other = { timing: 'wan', limits: { valueBytes: 1_000 } } as const
const difference = /valueBytes is 1000 here and 1048576 in the cluster/
const advice = /call peer\.reconfigure\(\) or run `quorate reconfigure`/

describe("an 'auto' replica with other timing and limits", function () {
  this.timeout(120_000)
  const ignore = () => {}
  const logger: Logger = {
    debug: ignore,
    info: ignore,
    error: ignore,
    warn: (fields, message) => void warnings.push(`${JSON.stringify(fields)} ${message}`),
  }
  let cluster: string
  let root: string
  let peers: Peer[]
  const warnings = collectStderr()

  beforeEach(() => {
    cluster = uniqueCluster('other-settings')
    root = mkdtempSync(join(tmpdir(), 'quorate-settings-'))
    peers = []
  })

  afterEach(async () => {
    await stopAll(peers)
    rmSync(root, { recursive: true })
  })

  async function start(options: Partial<PeerOptions>): Promise<Peer> {
    const peer = await createPeer({ cluster, bootstrap: 'auto', ...options })
    peers.push(peer)
    await within('it is ready', peer.ready(), 40_000)
    return peer
  }

  async function assertWarns(): Promise<void> {
    const warning = await until('it warns', () => warnings.find((one) => difference.test(one)))
    assert.match(warning, advice)
  }

  for (const [where, options] of [
    ['its logger', { logger }],
    ['stderr', {}],
  ] as const) {
    it(`joins with the cluster's values, and tells ${where} how to change them`, async () => {
      const first = await start({ logger })
      const { settings } = first.inspect()
      const second = await start({ ...other, ...options, election: { algorithm: 'ring' } })
      assert.deepEqual(second.inspect().settings, settings)
      await second.state.set('/large', new Uint8Array(2_000))
      await assertWarns()

      await second.reconfigure({ limits: other.limits })
      await until('all have the limit', () => first.inspect().settings.limits.valueBytes === 1_000)
    })
  }

  it("joins a cluster that was started with 'datacenter', and takes over its safety period", async () => {
    await start({ logger, timing: 'datacenter', worker: mayBeWorker })
    const second = await start({ logger })
    const { sessionTimeoutMs, safetyPeriodMs } = second.inspect().settings.timing
    assert.deepEqual([sessionTimeoutMs, safetyPeriodMs], [1_000, 5_000])
    const named = 'safetyPeriodMs is not set here and 5000 in the cluster'
    await until('it warns', () => warnings.some((one) => one.includes(named)))
  })

  for (const worker of mayBeWorker ? [false, true] : [false]) {
    it(`keeps the values that are stored at its path, and warns (worker: ${worker})`, async () => {
      const directory = join(root, 'data')
      const first = await start({ storage: { directory } })
      await first.state.set('/kept', bytes('value'))
      const { settings } = first.inspect()
      await first.stop()

      const again = await start({ ...other, storage: directory, logger, worker })
      assert.equal(again.id, first.id)
      assert.equal(text((await again.state.get('/kept'))?.value), 'value')
      assert.deepEqual(again.inspect().settings, settings)
      await assertWarns()
    })
  }
})
