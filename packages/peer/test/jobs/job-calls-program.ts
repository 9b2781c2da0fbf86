/** Checks when async hooks are on. It needs a process of its own, in which no other code uses them. */
import assert from 'node:assert/strict'
import { AsyncLocalStorage, executionAsyncId } from 'node:async_hooks'
import { setImmediate } from 'node:timers/promises'
import { detached } from '../../src/async/async-context.ts'
import { callJob, enclosingCalls } from '../../src/jobs/job-calls.ts'

/** The code after an `await` gets a new async id only while the hooks are on. */
async function areHooksOn(): Promise<boolean> {
  await setImmediate()
  const before = executionAsyncId()
  await Promise.resolve()
  return executionAsyncId() !== before
}

async function held(): Promise<string> {
  await setImmediate()
  return enclosingCalls()
    .flatMap(({ holds }) => holds)
    .join()
}

assert.equal(await detached(areHooksOn), false, 'before the first job')
assert.equal(await callJob(areHooksOn), true, 'during a job')
assert.equal(await areHooksOn(), false, 'after a job')
await assert.rejects(callJob(() => assert.fail()))
assert.equal(await areHooksOn(), false, 'after a job that threw')

// Each job begins in the microtask in which the previous one has turned the hooks off.
for (let i = 0; i < 3; i++) assert.equal(await callJob(() => callJob(held, ['b']), ['a']), 'a,b')

const gate = Promise.withResolvers<void>()
const long = callJob(() => gate.promise.then(held), ['long'])
await callJob(held)
gate.resolve()
assert.equal(await long, 'long', 'a job that outlasts another')

const later = Promise.withResolvers<void>()
const { leftover } = await callJob(() => ({ leftover: later.promise.then(held) }), ['ended'])
const seen = await callJob(() => {
  later.resolve()
  return leftover
}, ['next'])
assert.equal(seen, '', 'work that an ended job left behind')

await callJob(held)
assert.equal(await areHooksOn(), false, 'after all jobs')

const requests = new AsyncLocalStorage<string>()
await requests.run('request', async () => {
  await callJob(held)
  await setImmediate()
  assert.equal(requests.getStore(), 'request', "the application's own store")
})
