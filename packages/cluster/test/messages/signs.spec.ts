import assert from 'node:assert/strict'
import { lanTiming, safetyPeriodOf } from '@quorate/kernel'
import { Signs } from '../../src/messages/signs.ts'
import { decodeTags, encodeTags } from '../../src/wire/tags.ts'

const member = (id, boot) => ({ id, tags: encodeTags({ ...decodeTags(new Uint8Array()), boot }) })

function signsAfter(act, catchesUp = true) {
  const context = []
  act(new Signs({ id: 'own', context, timing: lanTiming }, { catchesUp }))
  return context.map(({ sign }) => sign)
}

describe('the signs of an absence', () => {
  it('count a cut once, when a process that was missing is back', () => {
    const signs = signsAfter((signs) => {
      signs.onMissing(member('restarted', 1), 0)
      for (const id of ['a', 'b']) signs.onMissing(member(id, 1), 50_000)
      signs.onAlive(member('new', 1), 55_000)
      signs.onAlive(member('restarted', 2), 55_000)
      for (const id of ['a', 'b']) signs.onAlive(member(id, 1), 60_000)
    })
    const awayMs = 10_000 + 2 * safetyPeriodOf(lanTiming)
    assert.deepEqual(signs, [{ type: 'cut-off', awayMs }])
  })

  it('go only to a peer that catches up', () => {
    const stall = (signs) => signs.onStall(3_000)
    assert.deepEqual(signsAfter(stall), [{ type: 'stalled', awayMs: 3_000 }])
    assert.deepEqual(signsAfter(stall, false), [])
  })
})
