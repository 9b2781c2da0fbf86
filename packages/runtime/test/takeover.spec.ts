import assert from 'node:assert/strict'
import { bindError } from '../src/net/bind-error.ts'
import { storageError } from '../src/storage/storage-error.ts'
import { takeOver, takeoverMs } from '../src/takeover.ts'

const directoryInUse = storageError('in-use', '/data', 'is open elsewhere')
const target = { protocol: 'UDP', host: '127.0.0.1', port: 7_400, use: 'tests' } as const
const portInUse = bindError(new Error('EADDRINUSE'), target)

function failing(...errors: unknown[]): () => Promise<string> {
  return async () => {
    if (errors.length > 0) throw errors.shift()
    return 'open'
  }
}

describe('taking over from a replaced process', () => {
  const reloaded = { pm_id: '0', exec_mode: 'cluster_mode', restart_time: '1' }

  it('waits only in a process that pm2 has restarted in cluster mode', () => {
    assert.equal(takeoverMs({}), 0)
    assert.equal(takeoverMs({ ...reloaded, restart_time: '0' }), 0)
    assert.equal(takeoverMs({ ...reloaded, exec_mode: 'fork_mode' }), 0)
    assert.equal(takeoverMs(reloaded), 7_600)
  })

  it("waits for as long as pm2's settings let the old process run", () => {
    const daemon = { ...reloaded, PM2_GRACEFUL_LISTEN_TIMEOUT: '9000', PM2_KILL_TIMEOUT: '8000' }
    assert.equal(takeoverMs(daemon), 20_000)
    assert.equal(takeoverMs({ ...daemon, listen_timeout: '500', kill_timeout: 'null' }), 11_500)
  })

  it('tries again until the directory and the port are free', async () => {
    assert.equal(await takeOver(failing(directoryInUse, portInUse), 60_000), 'open')
  })

  it('rejects with the same error once the time is up', async () => {
    await assert.rejects(takeOver(failing(directoryInUse), 0), directoryInUse)
    await assert.rejects(
      takeOver(() => Promise.reject(directoryInUse), 60),
      directoryInUse,
    )
  })

  it('does not wait after any other error', async () => {
    const damaged = storageError('damaged', '/data', 'is damaged')
    await assert.rejects(takeOver(failing(damaged), 60_000), damaged)
  })
})
