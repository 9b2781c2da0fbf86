/** Valid options that would split a cluster in silence. */
import assert from 'node:assert/strict'
import { onEachThread } from '@quorate/test-support/each-thread'
import { createPeer, stopAll, uniqueCluster } from '@quorate/test-support/peers'
import { collectStderr } from '@quorate/test-support/stderr'
import { until, within } from '@quorate/test-support/until'
import type { Peer, PeerOptions } from 'quorate'
import { start } from '../command/run.ts'

const secret = 'q0Zr7mJ3u1xT9bVn4cK8sLw2eHf6yAd5'
const listen = { host: '127.0.0.1' }

onEachThread('a first mistake without a logger', function (worker) {
  this.timeout(60_000)
  let cluster: string
  let peers: Peer[]
  const warnings = collectStderr()

  beforeEach(() => {
    cluster = uniqueCluster('mistake')
    peers = []
  })

  afterEach(async () => {
    await stopAll(peers)
    assert.ok(!warnings.join().includes(secret))
  })

  async function ready(options: Partial<PeerOptions>): Promise<Peer> {
    const discovery = { lan: false }
    const peer = await createPeer({ cluster, worker, discovery, bootstrap: 'auto', ...options })
    peers.push(peer)
    await within('the peer is ready', peer.ready())
    return peer
  }

  it('keeps the line end in a secret, refuses the peer, and the other warns once', async () => {
    await ready({ secret, listen })
    await assert.rejects(ready({ secret: `${secret}\r`, listen }), {
      code: 'ERR_QUORATE_NOT_ADMITTED',
    })
    assert.match(warnings[0] ?? '', /secret starts or ends with white space/)
    const aboutOthers = () =>
      warnings.filter((text) => /has another secret.*same secret/.test(text))
    await until('the first peer warns', () => aboutOthers().length > 0)
    assert.equal(aboutOthers().length, 1, warnings.join('\n'))
  })

  it('warns about a line end in the next secret of a rotation', async () => {
    const peer = await ready({ secret, listen })
    peer.rotateSecret([secret, `next-${secret}\n`])
    await until('it warns', () => /secret starts or ends with white space/.test(warnings.join()))
  })

  it('names listen.host when it refuses the seeds of other machines', () =>
    assert.rejects(ready({ discovery: { lan: false, seeds: ['192.0.2.1:7400'] } }), {
      code: 'ERR_QUORATE_OPTION',
      message: /^discovery\.seeds\[0\] must be .*set listen\.host/,
    }))
})

describe("a first mistake in the command's variables", function () {
  this.timeout(60_000)

  it('makes `serve` warn about a line end', async () => {
    const env = { QUORATE_SECRET: `${secret}\r` }
    const args = ['serve', '--cluster', uniqueCluster('serve'), '--bootstrap', 'auto']
    const { child, prints, done } = start(env, args)
    await prints(/is listening/)
    child.kill()
    const { stderr } = await done
    assert.ok(!stderr.includes(secret))
    assert.match(stderr, /warn secret starts or ends with white space/)
  })

  it('makes any other command warn about a line end', async () => {
    const env = { QUORATE_CLUSTER: `${uniqueCluster('status')}\r`, QUORATE_TIMEOUT: '100ms' }
    const { stderr } = await start(env, ['status']).done
    assert.match(stderr, /^quorate: warning: cluster "status-\w+\\r" starts or ends with white/)
  })
})
