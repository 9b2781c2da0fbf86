import assert from 'node:assert/strict'
import { untilConfirmed } from '../src/script.ts'

/** A script that knows the first of `replicas`, and meets one more during each request. */
function scriptBeside(replicas, answer = (_id) => Promise.resolve([])) {
  const [asked, warnings] = [[], []]
  const group = {
    createdAt: 0,
    peer: { members: new Map(), jobs: { time: { dateNow: () => 0, setTimeout: (end) => end() } } },
    others: () => replicas.slice(0, asked.length + 1),
    channel: { request: (_, id) => asked.push(id) && answer(id) },
    warn: (_, id) => warnings.push(id),
  }
  return { group, asked, warnings }
}

describe('a script that emits and stops', () => {
  it('also waits for the replicas that it meets while others confirm, and asks each once', async () => {
    const replicas = Array.from({ length: 30 }, (_, at) => `replica-${at}`)
    const { group, asked, warnings } = scriptBeside(replicas)
    await untilConfirmed(group)
    assert.deepEqual([asked, warnings], [replicas, []])
  })

  it('warns of such a replica if it does not answer, and does not ask it again', async () => {
    const answer = (id) => (id === 'b' ? Promise.reject(new Error('timeout')) : Promise.resolve([]))
    const { group, asked, warnings } = scriptBeside(['a', 'b'], answer)
    await untilConfirmed(group)
    assert.deepEqual([asked, warnings], [['a', 'b'], ['b']])
  })
})
