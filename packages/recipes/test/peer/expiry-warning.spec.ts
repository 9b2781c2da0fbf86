/** Sessions of complete peers expire on simulated time. */
import assert from 'node:assert/strict'
import { type PeerRun, SimulatedCluster } from '../support/cluster.ts'

describe('the warning for an expired session', function () {
  this.timeout(60_000)
  let cluster: SimulatedCluster
  let runs: [PeerRun, ...PeerRun[]]
  let lines: string[]

  beforeEach(async () => {
    cluster = new SimulatedCluster(1, 3, 3)
    lines = []
    const at = (level: string) => (fields: { status?: string; cause?: string }) => {
      if (fields.status === 'expired') lines.push(`${level} ${fields.cause}`)
    }
    cluster.logger = { debug() {}, info: at('info'), warn: at('warn'), error() {} }
    runs = cluster.members.map((member) => member.start()) as typeof runs
    await cluster.until('all have joined', () =>
      runs.every(({ peer }) => peer.state.session.isHeld),
    )
  })

  for (const [fault, cause] of [
    ['pause', 'stalled'],
    ['suspend', 'suspended'],
  ] as const) {
    it(`says that the peer was ${cause}`, async () => {
      runs[0].process[fault]()
      await cluster.run(6_000)
      runs[0].process.resume()
      await cluster.run(500)
      assert.deepEqual(lines, [`warn ${cause}`])
    })
  }

  it('says that there was no leader', async () => {
    for (const { process } of runs.slice(1)) process.pause()
    await cluster.run(6_000)
    assert.deepEqual(lines, ['warn no-leader'])
  })

  it('does not come from a peer that stops without a quorum', async () => {
    for (const { process } of runs.slice(1)) process.pause()
    await cluster.run(4_000)
    void runs[0].peer.stop()
    await cluster.run(6_000)
    assert.deepEqual(lines, [])
  })
})
