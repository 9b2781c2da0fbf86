import assert from 'node:assert/strict'
import { decodeTags, encodeTags } from '@quorate/cluster'
import type { Clock } from '@quorate/kernel'
import type { Member } from '@quorate/membership'
import { BlockedMembers } from '../../src/status/blocked-members.ts'

function example() {
  let now = 0
  const warned: string[] = []
  const members = new BlockedMembers(
    { id: 'self', clock: { now: () => now } as Clock },
    (_, { member, blockedMs }) => warned.push(`${member} ${blockedMs / 1_000}`),
  )
  /** Each report comes ten seconds after the last. */
  const report = (id: string, mainBlockedSeconds: number, status: Member['status'] = 'alive') => {
    now += 10_000
    const tags = encodeTags({ ...decodeTags(new Uint8Array()), mainBlockedSeconds })
    members.onMember({ id, name: id, status, tags } as Member)
  }
  return { warned, report }
}

describe('the warning about a blocked member', () => {
  it('repeats when the time has doubled, and at least every ten minutes', () => {
    const { warned, report } = example()
    for (let seconds = 0; seconds < 2_000; seconds += 10) report('a', seconds)
    const expected = [10, 20, 40, 80, 160, 320, 640, 1_240, 1_840].map((one) => `a ${one}`)
    assert.deepEqual(warned, expected)
  })

  it('names each member once if it blocks again and again', () => {
    const { warned, report } = example()
    for (const seconds of [10, 0, 10, 0, 10]) for (const id of ['a', 'b']) report(id, seconds)
    assert.deepEqual(warned, ['a 10', 'b 10'])
  })

  it('leaves out this peer and a killed member, but not its next run', () => {
    const { warned, report } = example()
    report('self', 10)
    report('a', 10)
    report('a', 20, 'dead')
    report('a', 10)
    assert.deepEqual(warned, ['a 10', 'a 10'])
  })
})
