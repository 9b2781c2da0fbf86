/** What the state keeps of sessions that have ended: results, for holders that come back late. */
import assert from 'node:assert/strict'
import { equals } from 'uint8arrays/equals'
import type { Entry, Operation } from '../../src/index.ts'
import { StateCopy } from '../../src/kv/state-copy.ts'
import { maxEndedSessionBytes } from '../../src/limits.ts'
import { decodeSnapshot } from '../../src/snapshot/reader.ts'
import { encodeSnapshot } from '../../src/snapshot/snapshot.ts'
import { Bench, configuration } from '../support/harness.ts'

const firstEntry: Entry = { type: 'configuration', term: 0, configuration }
const manySteps = Array.from({ length: 128 }, (_, i) => ({ version: i + 1 }))

function aCopy(): StateCopy {
  const copy = new StateCopy()
  copy.apply(firstEntry)
  return copy
}

/**
 * Simulates a process that crashes repeatedly and leaves `results` unacknowledged results in each
 * run. Each run ends the previous run's session.
 */
function live(copy: StateCopy, runs: number, results: number, steps = manySteps): void {
  for (let i = 0; i < runs; i++) {
    const boot = { counter: copy.last.index, nonce: 'n' }
    copy.apply({ type: 'open-session', term: 1, session: { peer: 'y', boot, number: 1 } })
    const { outcomes } = copy.sessions.of('y') ?? assert.fail('it has a session')
    // Add the results directly, because applying operations would take too long.
    for (let n = 0; n < results; n++) outcomes.push({ ok: true, revision: n, steps })
  }
}

function ended({ sessions }: StateCopy): number[] {
  return Array.from(sessions.allEnded(), ({ handle }) => handle)
}

describe('sessions that have ended', () => {
  it('keep 16 MiB of results altogether, and the oldest go first', () => {
    const copy = aCopy()
    live(copy, 20, 1_024)
    assert.deepEqual(ended(copy), [19, 20], 'of 2 to 20')
    const bytes = Array.from(copy.sessions.allEnded(), (session) => session.bytes)
    const sum = bytes.reduce((one, other) => one + other)
    assert.ok(sum <= maxEndedSessionBytes && sum > maxEndedSessionBytes / 2)
  })

  it('are all kept, up to a thousand, when their results are small', () => {
    const copy = aCopy()
    live(copy, 1_010, 1)
    assert.equal(ended(copy).length, 1_000)
  })

  it('count the same at a copy that was read from a snapshot', () => {
    const one = aCopy()
    live(one, 40, 2_000, [])
    const other = decodeSnapshot(encodeSnapshot(one))
    assert.ok(other !== undefined)
    const before = ended(one)
    assert.ok(before.length > 1)
    for (const results of [2_000, 300, 1_000, 10, 10]) {
      for (const each of [one, other]) live(each, 1, results, [])
      assert.deepEqual(ended(other), ended(one))
    }
    assert.ok(!ended(one).includes(before[0] as number), 'some were dropped meanwhile')
    assert.ok(equals(encodeSnapshot(other), encodeSnapshot(one)))
  })

  it('a holder whose results were dropped gets an unknown outcome, even for unapplied operations', () => {
    const session = { peer: 'x', boot: { counter: 1, nonce: 'n' }, number: 1 }
    const opening: Entry = { type: 'open-session', term: 1, session }
    const operation: Operation = { type: 'set', path: '/k', value: new Uint8Array([1]) }
    const holder = new Bench('x', { values: new Map(), entries: [], firstIndex: 1 })
    holder.follow('a', 1)
    holder.step({ type: 'open-session' })
    holder.append('a', 0, 0, [firstEntry, opening], 2)
    holder.step({ type: 'link', peer: 'a', isOpen: true })
    holder.step({ type: 'operate', operations: [1, 2].map((id) => ({ id, operation })) })
    // The first of the two was applied. Then the session ended, followed by others with many
    // results.
    const copy = aCopy()
    const asked = { type: 'operation', term: 1, session: 2, acknowledged: 0, operation } as const
    copy.apply(opening)
    copy.apply({ ...asked, sequence: 1 })
    copy.apply({ type: 'end-session', term: 1, session: 2, isClosing: false })
    assert.deepEqual(ended(copy), [2])
    live(copy, 4, 1_024)
    assert.ok(!ended(copy).includes(2))
    for (const sequence of [1, 2]) copy.apply({ ...asked, sequence })
    assert.equal(copy.tree.revision, 1, 'nothing is applied in it any more')
    const { term: lastTerm, index: lastIndex } = copy.last
    const chunk = encodeSnapshot(copy)
    const body = { type: 'snapshot-chunk', lastTerm, lastIndex, offset: 0 } as const
    holder.follow('b', 2)
    holder.receive<'snapshot-chunk'>('b', { ...body, total: chunk.length, chunk })
    while (holder.state.appliedIndex < lastIndex) holder.step({ type: 'tick' }, 1)
    const results = holder.all.filter((effect) => effect.type === 'result')
    assert.deepEqual(
      results.map(({ id, result }) => [id, result]),
      [1, 2].map((id) => [id, { ok: false, unknown: true }]),
    )
  })
})
