import assert from 'node:assert/strict'
import { FirstDevice } from '../../src/lan/first-device.ts'
import { MistakenFirst } from '../../src/lan/mistaken-first.ts'
import { memberWith, partsWith, portsWith } from '../builder.ts'

const clusterId = 'c0'.repeat(16)
const alone = { foundingId: clusterId, voters: ['a'] }

/** A process run of `a` on these stored values. With `term`, it has restored a log as the sole voter. */
function run(values = new Map(), term?: number, isDurable = true) {
  const members = new Map()
  const parts = {
    election: { term: term ?? 0 },
    state: { configuration: term === undefined ? undefined : alone },
    localStatus: { clusterId, mayRejoin: true, learners: ['b'] },
    membership: members,
    context: { store: (name, bytes) => values.set(name, bytes) },
  }
  const ports = { stored: { values }, storage: { isDurable } }
  const first = new FirstDevice(partsWith(parts), { isYoung: true }, portsWith(ports))
  parts.state.configuration = alone
  first.onConfiguration(alone)
  parts.election.term++
  first.onElection()
  return { first, values, members, parts }
}

function learner(tags: object, metadata = {}) {
  return memberWith(
    'b',
    { clusterId, ...tags },
    { metadata: Buffer.from(JSON.stringify(metadata)) },
  )
}

describe('the first device of a cluster', () => {
  it('may yield across its restarts', () => {
    const { first, values } = run()
    assert.equal(first.mayYield, true)
    assert.equal(run(values, 1).first.mayYield, true)
    assert.equal(run(values, 2).first.mayYield, true)
  })

  it('never yields a cluster that an earlier release has started', () => {
    assert.equal(run(new Map(), 1).first.mayYield, false)
  })

  it('never yields after an earlier release has led its cluster', () => {
    const { values } = run()
    assert.equal(run(values, 2).first.mayYield, false)
    assert.equal(run(values, 3).first.mayYield, false)
  })

  it('never yields a recovered cluster', () => {
    const { first, values } = run()
    first.onConfiguration({ ...alone, epoch: 2 })
    assert.equal(first.mayYield, false)
    assert.equal(run(values, 1).first.mayYield, false)
  })

  it('never yields without storage, where it could set nothing aside', () => {
    assert.equal(run(new Map(), undefined, false).first.mayYield, false)
  })

  it('waits until gossip has listed a learner, which may be a second device', () => {
    const { members, parts, ...device } = run()
    const first = new MistakenFirst(parts, device.first, { kept: () => 'other' }, {})
    const leader = { cluster: 'other', hasHadSeveral: true }
    assert.equal(first.causeToJoin(leader), undefined)
    members.set('b', learner({ isObserver: true }, { 'quorate.command': true }))
    assert.equal(first.causeToJoin(leader), 'mistaken-first')
  })

  it('counts an observer as a second device, unless it is the command', () => {
    const { first } = run()
    first.onStatus([learner({ isObserver: true }, { 'quorate.command': true })])
    assert.deepEqual([first.mayYield, first.hasHadSeveral], [true, false])
    first.onStatus([learner({ isObserver: true })])
    assert.deepEqual([first.mayYield, first.hasHadSeveral], [false, true])
  })
})
