import assert from 'node:assert/strict'
import { DeadMajority, isMajorityDead } from '../../src/autopilot/dead-majority.ts'
import { StepContext } from '../../src/routing/step-context.ts'
import type { Tags } from '../../src/wire/tags.ts'
import { memberWith, partsWith } from '../builder.ts'

interface Shown {
  /** The voter sets that count, the latest first. @default one of a, b and c */
  readonly sets?: readonly string[]
  readonly crashed?: string
  /** The voters with an open link that answer heartbeats. */
  readonly answering?: string
  /** The voters in each reading of the registry. */
  readonly readings?: readonly string[]
  /** The voter sets that follow those readings, in their order. */
  readonly laterSets?: readonly string[]
  /** The voters whose promise to support no candidate has run out. */
  readonly silent?: string
  readonly tags?: Partial<Tags>
  readonly hasLease?: boolean
  readonly isReady?: boolean
}

/** Whether the leader `a` decides to go on alone. */
function continuesAlone(shown: Shown): boolean {
  const { sets = ['abc'], crashed = '', answering = '', hasLease = true, isReady = true } = shown
  const tags = { boot: 1, isAuto: true, ...shown.tags }
  const context = new StepContext()
  const component = new DeadMajority(
    partsWith({
      context,
      membership: { get: (id: string) => memberWith(id, tags, { address: id }) },
      state: { leading: { isReady, voterSets: sets.map((set) => [...set]) } },
      election: {
        isLeader: () => hasLease,
        leaderLease: {
          acknowledgedAt: () => 0,
          silentMs: () => 0,
          promisedUntil: (id: string) => (shown.silent?.includes(id) ? 0 : 350),
        },
      },
      connections: {
        isOpen: (id: string) => answering.includes(id),
        hasCrashed: (id: string) => crashed.includes(id),
      },
    }),
  )
  for (const set of sets.toReversed()) {
    component.onConfiguration({ voters: [...set], settings: {} }, 0)
  }
  for (const [i, listed] of (shown.readings ?? []).entries()) {
    component.onInput({ type: 'listed', startedAt: i + 1, addresses: [...listed], wallMs: 0 })
  }
  for (const set of shown.laterSets ?? []) {
    component.onConfiguration({ voters: [...set], settings: {} }, 0)
  }
  while (context.next());
  component.work(10)
  return context.next()?.input.type === 'continue-alone'
}

describe('a leader whose majority is dead', () => {
  it('goes on alone only with its lease, and with a committed entry of its term', () => {
    assert.equal(continuesAlone({ crashed: 'bc' }), true)
    assert.equal(continuesAlone({ crashed: 'bc', hasLease: false }), false)
    assert.equal(continuesAlone({ crashed: 'bc', isReady: false }), false)
  })

  it('needs proof for a majority of the latest voters', () => {
    assert.equal(continuesAlone({ crashed: 'b' }), false)
    assert.equal(continuesAlone({ sets: ['abc', 'abcd'], crashed: 'cd' }), false)
    assert.equal(continuesAlone({ sets: ['abcd', 'abc'], crashed: 'bc' }), true)
    assert.equal(continuesAlone({ sets: ['ab', 'abc'], crashed: 'bc' }), true)
  })

  it('goes on if the committed voters have a majority only together with it', () => {
    assert.equal(continuesAlone({ sets: ['abc', 'a'], crashed: 'bc' }), true)
    assert.equal(continuesAlone({ sets: ['abcd', 'abc'], crashed: 'cd' }), true)
    assert.equal(continuesAlone({ sets: ['ab', 'abc'], crashed: 'b' }), true)
  })

  it('waits while a silent survivor could be elected by the committed voters', () => {
    assert.equal(continuesAlone({ sets: ['abcd', 'abc'], crashed: 'cd', silent: 'bc' }), false)
  })

  it('expects a voter with a disk to come back', () => {
    const proof = { crashed: 'bc', readings: ['abc', 'a'] }
    assert.equal(continuesAlone({ ...proof, tags: { isDurable: true } }), false)
  })

  it('believes the registry only about silent replicas that it has listed', () => {
    assert.equal(continuesAlone({ readings: ['abc', 'a'] }), true)
    assert.equal(continuesAlone({ readings: ['a', 'a'] }), false)
    assert.equal(continuesAlone({ readings: ['abc', 'a', 'abc'] }), false)
    assert.equal(continuesAlone({ readings: ['abc', 'a'], answering: 'b' }), false)
    assert.equal(continuesAlone({ readings: ['abc', 'a'], tags: { isAuto: false } }), false)
  })

  it('needs a new reading for a voter that has lost its vote and got it again', () => {
    const readings = ['abc', 'a']
    assert.equal(continuesAlone({ readings, laterSets: ['ab', 'abc'] }), false)
    assert.equal(continuesAlone({ readings, laterSets: ['abc'] }), true)
  })

  it('waits while a silent survivor could win with votes that the dead have cast', () => {
    const judge = (voters: string, dead: string, promised: string) =>
      isMajorityDead([...voters], {
        self: 'a',
        isDead: (id) => dead.includes(id),
        hasPromised: (id) => promised.includes(id),
      })
    assert.equal(judge('abcdxyz', 'bcyz', 'bcd'), false, 'x may have y and z, and then get d')
    assert.equal(judge('abcdxyz', 'bcyz', 'bcdx'), true)
    assert.equal(judge('abcdxyz', 'bcyz', 'bcdy'), true)
    assert.equal(judge('abcxy', 'bcy', 'bc'), true)
  })
})
