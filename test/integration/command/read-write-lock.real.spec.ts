import assert from 'node:assert/strict'
import { readWriteLock } from '@quorate/recipes'
import { bootstrapPeers, uniqueCluster } from '@quorate/test-support/peers'
import { until } from '@quorate/test-support/until'
import { run } from './run.ts'

describe('The command and a read-write lock', function () {
  this.timeout(60_000)

  it('lists each caller once, and releases only the holder', async () => {
    await using peer = (await bootstrapPeers(1, { cluster: uniqueCluster('shared') }))[0]
    const { read, write, queue } = readWriteLock(peer, 'a')
    const writer = await write.acquire()
    const reading = read.acquire()
    await until('the reader waits', async () => (await queue()).length === 2)
    const rows = (await run(peer, 'locks')).stdout.replace(/ +/g, ' ').match(/\w+ lock \w+/g)
    assert.deepEqual(rows, ['write lock holds', 'read lock waits'])
    assert.equal((await run(peer, 'release', 'a')).stdout, 'Removed p1 from a\n')
    await using reader = await reading
    assert.deepEqual([writer.isHeld, reader.isHeld], [false, true])
  })
})
