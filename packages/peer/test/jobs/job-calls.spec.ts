import assert from 'node:assert/strict'
import { AsyncLocalStorage } from 'node:async_hooks'
import { setImmediate } from 'node:timers/promises'
import { callJob, enclosingCalls } from '../../src/jobs/job-calls.ts'

async function held() {
  await setImmediate()
  return enclosingCalls()
    .flatMap(({ holds }) => holds)
    .join()
}

describe('the calls of jobs', () => {
  it('include the enclosing jobs', async () => {
    assert.equal(await callJob(() => callJob(held, ['b']), ['a']), 'a,b')
  })

  it('include a job that outlasts another', async () => {
    const gate = Promise.withResolvers()
    const long = callJob(() => gate.promise.then(held), ['long'])
    await callJob(held)
    gate.resolve()
    assert.equal(await long, 'long')
  })

  it('are empty in work that an ended job left behind', async () => {
    const later = Promise.withResolvers()
    const { leftover } = await callJob(() => ({ leftover: later.promise.then(held) }), ['ended'])
    const seen = await callJob(() => {
      later.resolve()
      return leftover
    }, ['next'])
    assert.equal(seen, '')
  })

  it("leave the application's own store alone", async () => {
    const requests = new AsyncLocalStorage()
    await requests.run('request', async () => {
      await callJob(held)
      await setImmediate()
      assert.equal(requests.getStore(), 'request')
    })
  })
})
