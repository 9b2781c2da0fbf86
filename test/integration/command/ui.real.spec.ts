import assert from 'node:assert/strict'
import { transport } from '@quorate/test-support/each-transport'
import { createPeer, uniqueCluster } from '@quorate/test-support/peers'
import { until } from '@quorate/test-support/until'
import { view } from '../dashboard/client.ts'
import { logger } from '../dashboard/outage-fixture.ts'
import { envOf, start } from './run.ts'

describe('quorate ui', function () {
  this.timeout(180_000)

  it('follows a cluster in memory that starts again, and reports the loss', async () => {
    const shared = { cluster: uniqueCluster('ui'), transport, discovery: { lan: false }, logger }
    const options = { ...shared, bootstrap: { expect: 1 } }
    await using first = await createPeer(options)
    await first.state.text.set('/old', '')
    const ui = start(envOf(first), ['ui', '--port', '0'])
    const [url] = await ui.prints(/http:\S+/)
    await first.stop()
    const port = Number(first.address.split(':').at(-1))
    await using second = await createPeer({ ...options, listen: { port } })
    await second.state.text.set('/new', '')

    const isFollowing = async () => {
      const { rows, freshness } = await view(url, { view: 'keys' })
      return freshness === undefined && rows.map(({ name }) => name).join() === 'new'
    }
    await until('it shows the new keys', isFollowing, 60_000)
    const { loss } = await view(url, { view: 'overview' })
    assert.deepEqual([loss.cluster, loss.isCertain], [second.state.cursor.cluster, true])
    ui.child.kill('SIGTERM')
    assert.equal((await ui.done).code, 0)
  })
})
