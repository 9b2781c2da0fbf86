/** Overwriting a few keys must not fill a real disk. */
import assert from 'node:assert/strict'
import { mkdtempSync, rmSync, statfsSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createPeer, uniqueCluster } from '@quorate/test-support/peers'
import type { Peer, PeerOptions } from 'quorate'
import { mayMount, SmallDisk } from './small-disk.ts'

const diskMiB = 144
const keys = 16

describe('a directory whose keys are overwritten', function () {
  this.timeout(180_000)
  let disk: SmallDisk

  before(function () {
    if (mayMount) return
    console.log('    skipped: mounting a small disk (tmpfs) needs Linux and root')
    this.skip()
  })

  beforeEach(() => {
    disk = new SmallDisk(mkdtempSync(join(tmpdir(), 'quorate-grown-')), diskMiB)
  })

  afterEach(() => {
    disk.unmount()
    rmSync(disk.path, { recursive: true })
  })

  function usedMiB(): number {
    const { blocks, bfree, bsize } = statfsSync(disk.path)
    return ((blocks - bfree) * bsize) / 2 ** 20
  }

  /** Overwrites all keys with 16 KiB each. */
  async function overwrite({ state }: Peer, round: number): Promise<void> {
    const value = String(round).padEnd(16 * 1_024)
    await Promise.all(Array.from({ length: keys }, (_, i) => state.text.set(`/keys/${i}`, value)))
  }

  async function assertHolds(peer: Peer, round: number): Promise<void> {
    await peer.ready()
    const { entries } = await peer.state.text.entries('/keys')
    assert.deepEqual(
      entries.map(({ value }) => Number(value)),
      Array(keys).fill(round),
    )
  }

  it('stays small, and opens with the latest values', async () => {
    const options: PeerOptions = {
      cluster: uniqueCluster('grown'),
      bootstrap: { expect: 1 },
      discovery: { lan: false },
      storage: join(disk.path, 'peer'),
    }
    let round = 0
    {
      await using peer = await createPeer(options)
      await peer.ready()
      // Write as much as the whole disk holds.
      for (let i = 0; i < 4 * diskMiB; i++) {
        await overwrite(peer, ++round)
        assert.ok(usedMiB() < 96, `${usedMiB()} MiB are used`)
      }
    }
    await using again = await createPeer(options)
    await assertHolds(again, round)
  })
})
