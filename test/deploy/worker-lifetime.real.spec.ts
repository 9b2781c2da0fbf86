/** What becomes of a peer's thread, and of LevelDB in it, at a stop and at an exit. */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { uniqueCluster } from '@quorate/test-support/peers'

describe('a peer with `worker: true` and `storage`', function () {
  this.timeout(120_000)
  let directory = ''

  beforeEach(() => {
    directory = mkdtempSync(join(tmpdir(), 'quorate-worker-'))
  })

  afterEach(() => rmSync(directory, { recursive: true, force: true }))

  function run(body: string) {
    const cluster = uniqueCluster('lifetime')
    const options = { cluster, bootstrap: { expect: 1 }, discovery: { lan: false }, worker: true }
    const program = `
      import fs from 'node:fs'
      import { createPeer } from ${JSON.stringify(import.meta.resolve('quorate'))}
      const start = () => createPeer(${JSON.stringify({ ...options, storage: { directory } })})
      ${body}`
    const args = ['--input-type=module', '--eval', program]
    return spawnSync(process.execPath, args, { encoding: 'utf8', timeout: 60_000 })
  }

  it("leaves LevelDB's code loaded after it stops, because LevelDB's thread goes on", () => {
    const { stdout, stderr } = run(`
      const ended = new Promise((resolve) => process.once('worker', (one) => one.once('exit', resolve)))
      await (await start()).stop()
      await ended
      console.log(fs.readFileSync('/proc/self/maps', 'utf8').includes('classic-level'))`)
    assert.equal(stdout, 'true\n', stderr)
  })

  it('makes no further call of LevelDB once the process exits, and keeps the exit code', () => {
    const { status, stderr } = run(`
      process.on('exit', () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 3_000))
      process.once('worker', () => process.exit(5))
      await start()`)
    assert.equal(status, 5, stderr)
    assert.equal(existsSync(join(directory, 'store/CURRENT')), false)
  })

  it('keeps running when a program emits the event `exit` without exiting', () => {
    const { stdout, stderr } = run(`
      const listeners = process.listenerCount('exit')
      const peer = await start()
      process.emit('exit', 0)
      await peer.state.text.set('/key', 'a')
      await peer.stop()
      console.log(process.listenerCount('exit') - listeners)`)
    assert.equal(stdout, '0\n', stderr)
  })
})
