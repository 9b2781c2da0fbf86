/** A peer stops on a real disk that has filled up while its writes went to the journal. */
import assert from 'node:assert/strict'
import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { mayBeWorker } from '@quorate/test-support/each-thread'
import { createPeer, uniqueCluster } from '@quorate/test-support/peers'
import type { Logger, PeerOptions } from 'quorate'
import { mayMount, SmallDisk } from './small-disk.ts'

describe('a peer that stops on a full disk', function () {
  this.timeout(60_000)
  let disk: SmallDisk

  before(function () {
    if (mayMount) return
    console.log('    skipped: mounting a small disk (tmpfs) needs Linux and root')
    this.skip()
  })

  beforeEach(() => {
    disk = new SmallDisk(mkdtempSync(join(tmpdir(), 'quorate-full-')))
  })

  afterEach(() => {
    disk.unmount()
    rmSync(disk.path, { recursive: true })
  })

  for (const worker of mayBeWorker ? [false, true] : [false]) {
    it(`warns that its journal stays, and loses nothing (worker: ${worker})`, async function () {
      const warnings: string[] = []
      const ignore = () => {}
      const warn = ({ err }: { err?: Error }) => void warnings.push(err?.message ?? '')
      const logger: Logger = { debug: ignore, info: ignore, error: ignore, warn }
      const directory = join(disk.path, 'peer')
      const hasJournal = () => existsSync(join(directory, 'store', 'journal'))
      const options: PeerOptions = {
        cluster: uniqueCluster('full'),
        bootstrap: { expect: 1 },
        discovery: { lan: false },
        storage: { directory },
        logger,
        worker,
      }
      await using peer = await createPeer(options)
      await peer.ready()
      for (let i = 0; i < 20; i++) await peer.state.set(`/keys/${i}`, new Uint8Array(900))
      if (!hasJournal()) {
        console.log('    skipped: tmpfs has no direct I/O before Linux 6.6')
        this.skip()
      }
      disk.fill()
      await peer.stop()
      assert.equal(hasJournal(), true)
      const stays = /journal in .* stays because .*No space left on device/
      assert.equal(warnings.filter((text) => stays.test(text)).length, 1, warnings.join('\n'))

      disk.free()
      await using next = await createPeer(options)
      await next.ready()
      assert.equal(next.state.local.children('/keys')?.names.length, 20)
      await next.stop()
      assert.equal(hasJournal(), false)
    })
  }
})
