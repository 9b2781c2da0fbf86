import assert from 'node:assert/strict'
import { optionsFromEnv } from '../../src/env/options-from-env.ts'
import { resolveOptions } from '../../src/options/resolve.ts'
import { machineOf, unknownRiskWarnings } from '../../src/risks/set-up.ts'

describe('the set-up of a peer', () => {
  it('names its machine by a hash, which differs between clusters', () => {
    const bootId = '6b0f2a3e-0c1d-4f5a-9b7e-2d8c4a1e6f30\n'
    assert.match(machineOf('a', bootId), /^[\w-]{12}$/)
    assert.notEqual(machineOf('a', bootId), machineOf('b', bootId))
    assert.notEqual(machineOf('a', bootId), machineOf('a', bootId.replace('30', '31')))
    assert.equal(machineOf('a', ''), undefined)
  })
})

describe('acceptRisks', () => {
  const resolved = (acceptRisks) => resolveOptions({ cluster: 'c', acceptRisks })

  it('comes from its variable', () => {
    const options = optionsFromEnv({ QUORATE_ACCEPT_RISKS: 'one-machine, one-voter' })
    assert.deepEqual(options, { acceptRisks: ['one-machine', 'one-voter'] })
  })

  it('must be a list of names', () => {
    for (const value of ['one-machine', [1], null])
      assert.throws(() => resolved(value), { code: 'ERR_QUORATE_OPTION', message: /acceptRisks/ })
  })

  it('only warns of an unknown name', () => {
    const [warning, ...more] = unknownRiskWarnings(resolved(['one-machin', ' one-voter', '']))
    assert.match(warning, /unknown risk "one-machin".*one-machine/)
    assert.deepEqual(more, [])
  })
})
