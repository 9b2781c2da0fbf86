import assert from 'node:assert/strict'
import { once } from 'node:events'
import { connect, createServer } from 'node:net'
import { pipeline } from 'node:stream'
import { onTcpAlone } from '@quorate/test-support/each-transport'
import { createPeer, stopAll, uniqueCluster } from '@quorate/test-support/peers'
import { until } from '@quorate/test-support/until'

const ignore = () => {}

onTcpAlone('a script behind a forwarded TCP port', 'QUIC has no TCP port to forward', () => {
  it('warns that UDP is missing, but only if a peer of its cluster answers there', async () => {
    const shared = {
      cluster: uniqueCluster('forwarded'),
      secret: 'a secret of more than thirty-two bytes',
      listen: { host: '127.0.0.1' },
    }
    const voter = await createPeer({
      ...shared,
      bootstrap: { expect: 1 },
      discovery: { lan: false },
    })
    const peers = [voter]
    const forward = createServer((socket) => {
      pipeline(socket, connect(Number(voter.address.split(':')[1]), '127.0.0.1'), socket, ignore)
    })
    await once(forward.listen(0, '127.0.0.1'), 'listening')
    const seed = `127.0.0.1:${forward.address().port}`

    async function warningOf(options) {
      const warnings = []
      const warn = ({ err }) => warnings.push(err?.message ?? '')
      const logger = { debug: ignore, info: ignore, error: ignore, warn }
      const discovery = { lan: false, seeds: [seed] }
      peers.push(await createPeer({ ...shared, voter: false, discovery, logger, ...options }))
      const warning = () => warnings.find((text) => text.startsWith('no other peer'))
      await until('the script warns', () => warning() !== undefined, 20_000)
      return warning()
    }

    try {
      const [own, other] = await Promise.all(
        [{}, { cluster: uniqueCluster('other') }].map(warningOf),
      )
      assert.ok(own.includes(`${seed} answers over TCP but not over UDP`), own)
      assert.match(own, /kubectl port-forward/)
      assert.doesNotMatch(own, /likely cause is listen\.host|bootstrap/)
      assert.doesNotMatch(other, /answers over TCP/)
    } finally {
      await stopAll(peers)
      forward.close()
    }
  })
})
