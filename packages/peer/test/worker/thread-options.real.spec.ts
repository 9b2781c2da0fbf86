/**
 * The application's Node flags, such as a preloaded agent or server, must not apply to the peer's
 * thread.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createPeer } from '../../src/index.ts'

describe('the thread of a peer', () => {
  const directory = mkdtempSync(join(tmpdir(), 'quorate-preload-'))
  const before = process.env.NODE_OPTIONS

  after(() => {
    if (before === undefined) delete process.env.NODE_OPTIONS
    else process.env.NODE_OPTIONS = before
    rmSync(directory, { recursive: true, force: true })
  })

  it("ignores the application's NODE_OPTIONS", async function () {
    this.timeout(30_000)
    const file = join(directory, 'preload.cjs')
    writeFileSync(file, "throw new Error('its port is in use')")
    process.env.NODE_OPTIONS = `--require ${file}`
    const options = { cluster: 'own-program', discovery: { lan: false } }
    const peer = await createPeer({ ...options, bootstrap: { expect: 1 }, worker: true })
    await peer.stop()
  })
})
