import assert from 'node:assert/strict'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { onEachThread } from '@quorate/test-support/each-thread'
import { bytes, createPeer, stopAll, uniqueCluster } from '@quorate/test-support/peers'
import { until } from '@quorate/test-support/until'
import type { Peer } from 'quorate'

onEachThread('peer.reports()', function (worker) {
  this.timeout(60_000)
  const peers: Peer[] = []
  let directory = ''
  beforeEach(() => {
    directory = mkdtempSync(join(tmpdir(), 'quorate-reports-'))
  })
  afterEach(async () => {
    await stopAll(peers.splice(0))
    rmSync(directory, { recursive: true })
  })

  it('tells an observer that joins during an outage what the survivor knows', async () => {
    const cluster = uniqueCluster('reports')
    const start = (name: string) =>
      createPeer({
        cluster,
        name,
        worker,
        bootstrap: { expect: 3 },
        storage: { directory: join(directory, name) },
      })
    const [a, b, c] = await Promise.all([start('a'), start('b'), start('c')])
    peers.push(a, b, c)
    await Promise.all(peers.map((peer) => peer.ready()))
    await a.state.set('/key', bytes('value'))
    await stopAll([b, c])
    await until('the quorum is lost', () => !a.quorum.isAvailable)
    const discovery = { seeds: [a.address] }
    const observer = await createPeer({
      cluster,
      name: 'observer',
      worker,
      voter: false,
      discovery,
    })
    peers.push(observer)
    await until('the observer meets the survivor', () => observer.members.get(a.id))

    const reports = await observer.reports({ timeoutMs: 20_000 })

    assert.deepEqual(reports.map(({ peer }) => peer.name).sort(), ['a', 'observer'])
    const report = reports.find(({ peer }) => peer.id === a.id)?.report
    assert.ok(report !== undefined)
    assert.equal(report.leader, undefined)
    assert.equal(report.revision, a.inspect().log.revision)
    assert.ok(report.last.index >= report.appliedIndex && report.appliedIndex > 0)
    assert.deepEqual(
      new Set(report.voters),
      new Set(
        [a, b, c].map(({ id, name, address }) => ({ id, name, address, isMissing: id !== a.id })),
      ),
    )
  })

  it('refuses a bad time limit, an aborted signal and a stopped peer', async () => {
    const peer = await createPeer({ cluster: uniqueCluster('reports'), worker })
    peers.push(peer)
    await assert.rejects(peer.reports({ timeoutMs: 0 }), { code: 'ERR_QUORATE_OPTION' })
    await assert.rejects(peer.reports({ signal: AbortSignal.abort('enough') }), /enough/)
    await peer.stop()
    await assert.rejects(peer.reports(), { code: 'ERR_QUORATE_STOPPED' })
  })
})
