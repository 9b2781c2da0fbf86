import assert from 'node:assert/strict'
import { isSubstitute } from '../../src/lan/substitutes.ts'
import { digestOfId } from '../../src/wire/tags.ts'
import { memberWith } from '../builder.ts'

describe('a substitute', () => {
  const voter = { id: 'old', name: 'desk', address: '10.0.0.1:7400', hostDigest: digestOfId('pi') }
  const device = ({ name = 'other', host = 'other', address = '10.0.0.2:7400', unmet = 'old' }) => {
    const own = { hostDigest: digestOfId(host), unmetVoters: [digestOfId(unmet)] }
    return memberWith('new', own, { name, address })
  }
  const likenesses = [{ name: 'desk' }, { host: 'pi' }, { address: '10.0.0.1:51234' }]

  it("has the voter's name, host name or IP address", () => {
    for (const alike of likenesses) assert.equal(isSubstitute(device(alike), voter, []), true)
    assert.equal(isSubstitute(device({}), voter, []), false)
  })

  it('needs more than a name or host name that another voter has too', () => {
    const matchesBeside = (other) =>
      likenesses.map((alike) => isSubstitute(device(alike), voter, [voter, { id: 'b', ...other }]))
    assert.deepEqual(matchesBeside({ name: 'bar', hostDigest: digestOfId('bar') }), [
      true,
      true,
      true,
    ])
    assert.deepEqual(matchesBeside({ name: 'desk' }), [false, true, true])
    assert.deepEqual(matchesBeside({ name: 'pi-Anqvh6' }), [true, false, true])
    assert.deepEqual(matchesBeside({ ...voter, id: 'b' }), [false, false, true])
  })

  it('has never met the voter', () => {
    for (const alike of likenesses)
      assert.equal(isSubstitute(device({ ...alike, unmet: 'third' }), voter, []), false)
  })

  it('finds the host name of an earlier release in its default name', () => {
    const earlier = { id: 'old', name: 'till-1-Anqvh6', address: voter.address }
    assert.equal(isSubstitute(device({ host: 'till-1' }), earlier, []), true)
    assert.equal(isSubstitute(device({ host: 'till-2' }), earlier, []), false)
  })
})
