import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'

describe('a write that does not finish', function () {
  this.timeout(20_000)

  function errorOf(cause: 'disk' | 'thread-pool'): { message: string; data: unknown } {
    const program = fileURLToPath(new URL('../programs/stalled-write.ts', import.meta.url))
    const env = { ...process.env, UV_THREADPOOL_SIZE: '1' }
    const run = spawnSync(process.execPath, [program, cause], {
      encoding: 'utf8',
      env,
      timeout: 15_000,
    })
    assert.notEqual(run.stdout, '', run.stderr)
    return JSON.parse(run.stdout)
  }

  it('names the thread pool and UV_THREADPOOL_SIZE when no thread is free', () => {
    const { message, data } = errorOf('thread-pool')
    assert.deepEqual(data, { directory: '/data', problem: 'no-answer', waitsFor: 'thread-pool' })
    assert.match(message, /thread pool is full.*UV_THREADPOOL_SIZE/)
  })

  it('names the disk when a thread is free', () => {
    const { message, data } = errorOf('disk')
    assert.deepEqual(data, { directory: '/data', problem: 'no-answer', waitsFor: 'disk' })
    assert.doesNotMatch(message, /thread pool/)
  })
})
