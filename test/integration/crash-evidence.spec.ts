import assert from 'node:assert/strict'
import type { Peer } from 'quorate'
import { onTcpAlone } from './each-transport.ts'
import { PeerProcess } from './peer-process.ts'
import { bytes, found, stopAll, uniqueCluster } from './peers.ts'
import { until, within } from './until.ts'

onTcpAlone('the key of a holder that is killed', 'nothing proves a crash over QUIC', function () {
  this.timeout(60_000)
  let peers: Peer[] = []
  let holder: PeerProcess | undefined

  afterEach(async () => {
    await holder?.kill()
    await stopAll(peers)
  })

  for (const [crashEvidence, mark, when] of [
    ['auto', 'crash-expired', 'by the proof of the crash'],
    ['off', 'session-expired', 'by the session timeout alone'],
  ] as const) {
    it(`goes ${when} where evidence is '${crashEvidence}'`, async () => {
      const options = { cluster: uniqueCluster('evidence'), crashEvidence, voters: 1 }
      peers = await found(1, options)
      const [leader] = peers as [Peer]
      holder = await PeerProcess.start(options)
      await within('it holds', holder.ask('state.create', '/held', bytes(''), { ephemeral: true }))
      await holder.kill()
      await until('the key is gone', () => leader.state.local.get('/held') === undefined, 20_000)
      const ends = Object.keys(leader.inspect().marks).filter((name) => name.endsWith('-expired'))
      assert.deepEqual(ends, [mark])
    })
  }
})
