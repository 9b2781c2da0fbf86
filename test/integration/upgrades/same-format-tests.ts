/** The tests of a release that has every storage format of this one. */
import assert from 'node:assert/strict'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { bytes, uniqueCluster } from '@quorate/test-support/peers'
import { PeerProcess } from '@quorate/test-support/processes/peer-process'
import type { Released } from '@quorate/test-support/released'
import { within } from '@quorate/test-support/until'

export function testSameFormats(release: Released): void {
  const processes: PeerProcess[] = []
  let directory: string

  beforeEach(() => {
    directory = mkdtempSync(join(tmpdir(), 'quorate-upgrade-'))
  })

  afterEach(async () => {
    await Promise.all(processes.splice(0).map((one) => one.kill()))
    rmSync(directory, { recursive: true, force: true })
  })

  for (const end of ['kill', 'stop']) {
    it(`lets each release open the directory of the other after a ${end}, with the features of 0.5.0`, async () => {
      const cluster = uniqueCluster('formats')
      const options = { cluster, bootstrap: { expect: 1 }, storage: { directory } }
      for (const [round, program] of [release.program(), undefined, release.program()].entries()) {
        const peer = await PeerProcess.start(options, [], program)
        processes.push(peer)
        await within('it is ready', peer.ask('ready'), 30_000)
        for (let i = 0; i < 10; i++) {
          await peer.ask('state.set', `/keys/${round}-${i}`, bytes('a'), { ttlMs: 3_600_000 })
        }
        // The earlier release must also read a snapshot of this one.
        for (let i = 0; program === undefined && i < 40; i++) {
          await peer.ask('state.set', '/large', new Uint8Array(1_000_000))
        }
        const { names } = await peer.ask<{ names: string[] }>('state.children', '/keys')
        assert.deepEqual([peer.id, names.length], [processes[0]?.id, 10 * (round + 1)])
        if (end === 'stop') await peer.ask('stop')
        await peer.kill()
      }
    })
  }
}
