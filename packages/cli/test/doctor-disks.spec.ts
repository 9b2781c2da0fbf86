import assert from 'node:assert/strict'
import { checkDisks } from '../src/doctor/checks/data.ts'

describe('doctor beside a peer that cannot write', () => {
  const findingWith = (risks) =>
    checkDisks({ peers: [{ peer: { name: 'a' }, tags: { isFull: true }, report: { risks } }] })[0]

  it('advises to free disk space', () => {
    assert.match(findingWith(undefined).remedy, /^free at least/)
  })

  it('gives the remedy for a deleted directory instead, if the peer reports one', () => {
    const { problem, remedy } = findingWith([{ name: 'deleted-storage', remedy: 'back up' }])
    assert.match(problem, /has lost its files/)
    assert.equal(remedy, 'back up')
  })
})
