/** Upgrades a running cluster from the real code of 0.2.0, one process at a time. */
import assert from 'node:assert/strict'
import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { bytes, uniqueCluster } from '@quorate/test-support/peers'
import { PeerProcess } from '@quorate/test-support/processes/peer-process'
import { useRelease } from '@quorate/test-support/released'
import { until, within } from '@quorate/test-support/until'
import { testRollingUpgrades } from './rolling-upgrade-tests.ts'

describe('an upgrade from 0.2.0', function () {
  this.timeout(180_000)
  const release = useRelease('0.2.0')

  it('leaves a directory that 0.2.0 refuses after a kill, and opens whole after a stop', async function () {
    const directory = mkdtempSync(join(tmpdir(), 'quorate-upgrade-'))
    const options = {
      cluster: uniqueCluster('journal'),
      bootstrap: { expect: 1 },
      storage: { directory },
    }
    const processes: PeerProcess[] = []
    const start = async (program?: URL) => {
      const started = await PeerProcess.start(options, [], program)
      processes.push(started)
      await within('it is ready', started.ask('ready'), 30_000)
      return started
    }
    try {
      const killed = await start()
      for (let i = 0; i < 10; i++) await killed.ask('state.set', `/keys/${i}`, bytes('a'))
      await killed.kill()
      // Without direct I/O there is no journal, and the format never changes.
      if (!existsSync(join(directory, 'store', 'journal'))) this.skip()

      const refused = new PeerProcess(options, [], release.program())
      processes.push(refused)
      const { code, message } = await until('it is refused', () => refused.refusal, 30_000)
      assert.equal(code, 'ERR_QUORATE_STORAGE')
      assert.match(message, /format 6/)

      const stopped = await start()
      await stopped.ask('state.set', '/keys/10', bytes('a'))
      await stopped.stop()
      const back = await start(release.program())
      const { names } = await back.ask<{ names: string[] }>('state.children', '/keys')
      assert.deepEqual([back.id, names.length], [killed.id, 11])
    } finally {
      await Promise.all(processes.map((one) => one.kill()))
      rmSync(directory, { recursive: true, force: true })
    }
  })

  testRollingUpgrades(release)
})
