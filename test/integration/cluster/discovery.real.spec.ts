import assert from 'node:assert/strict'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { bootstrapPeers, createPeer, stopAll, uniqueCluster } from '@quorate/test-support/peers'
import { until } from '@quorate/test-support/until'
import type { Logger, Peer } from 'quorate'

/** Records the messages logged at `warn`. */
function recorder(): { logger: Logger; warnings: { source?: string; err?: Error }[] } {
  const warnings: object[] = []
  const ignore = () => {}
  const warn = (fields: object) => warnings.push(fields)
  return { logger: { debug: ignore, info: ignore, warn, error: ignore }, warnings }
}

/** The warnings that the peer logged because it found no other peer. */
function aloneWarnings({ warnings }: ReturnType<typeof recorder>): string[] {
  return warnings
    .filter(({ source }) => source === 'discovery')
    .map(({ err }) => err?.message ?? '')
}

describe('discovery', function () {
  this.timeout(60_000)
  let folder: string
  let peers: Peer[]

  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'quorate-'))
    peers = []
  })

  afterEach(async () => {
    await stopAll(peers)
    rmSync(folder, { recursive: true })
  })

  it('without multicast, peers find each other through a file or a DNS name', async () => {
    const cluster = uniqueCluster('ways')
    const bootstrap = { expect: 2 }
    const file = join(folder, 'peers.txt')
    peers.push(await createPeer({ cluster, bootstrap, discovery: { lan: false } }))
    const [first] = peers
    writeFileSync(file, `# the first\n${first?.address}\n`)
    peers.push(await createPeer({ cluster, bootstrap, discovery: { lan: false, file } }))
    await Promise.all(peers.map((peer) => peer.ready()))
    // The system resolves localhost without a DNS query.
    const dns = `localhost:${first?.address.split(':').at(-1)}`
    const third = await createPeer({ cluster, discovery: { lan: false, dns } })
    peers.push(third)
    await third.ready()
    assert.equal(third.leader?.id, first?.leader?.id)
  })

  it('only a peer that finds no other warns, with the methods it tried and what to check', async () => {
    const cluster = uniqueCluster('alone')
    const [alone, alsoAlone] = [recorder(), recorder()]
    const [silent, initialVoter] = [recorder(), recorder()]
    const interfaces = ['127.0.0.1']
    const file = join(folder, 'none.txt')
    const seeds = ['127.0.0.1:1']
    const common = { cluster, logger: alone.logger }
    peers.push(await createPeer({ ...common, discovery: { lan: { interfaces }, file, seeds } }))
    peers.push(
      await createPeer({
        cluster: uniqueCluster('off'),
        discovery: { lan: false },
        logger: alsoAlone.logger,
      }),
    )
    peers.push(
      ...(await bootstrapPeers(2, { cluster: uniqueCluster('pair'), logger: silent.logger })),
    )
    const bootstrap = { expect: 1 }
    const one = { cluster: uniqueCluster('one'), bootstrap, logger: initialVoter.logger }
    peers.push(await createPeer(one))
    const [words = ''] = await until('it warns that it is alone', () => {
      const reported = aloneWarnings(alone)
      return reported.length > 0 && reported
    })
    for (const part of ['(lo 127.0.0.1)', file, 'ENOENT', seeds[0] ?? '', cluster, 'Wi-Fi']) {
      assert.ok(words.includes(part), `${part} is in: ${words}`)
    }
    await until('the other one also warns', () => aloneWarnings(alsoAlone).length > 0)
    assert.match(aloneWarnings(alsoAlone)[0] ?? '', /every discovery source is off/)
    // Once a peer that started later has warned, all earlier peers have run their check.
    const late = recorder()
    peers.push(
      await createPeer({ cluster: uniqueCluster('late'), discovery: {}, logger: late.logger }),
    )
    await until('the last one has warned', () => aloneWarnings(late).length > 0)
    assert.deepEqual([aloneWarnings(silent), aloneWarnings(initialVoter)], [[], []])
  })
})
