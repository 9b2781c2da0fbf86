/** A cluster whose settings were written before they included limits. */
import assert from 'node:assert/strict'
import { lanTiming } from '@quorate/kernel'
import { defaultLimits } from '@quorate/replicated-state'
import { encodeSettings, limitsOf, optionsDifference } from '../../src/settings/settings.ts'
import { Settings as WireSettings } from '../../src/wire/generated/frame.js'

describe('settings of an old cluster', () => {
  const { pathBytes, valueBytes, transactionSteps, transactionBytes, storeBytes, ...rest } =
    WireSettings.decode(
      encodeSettings({ timing: lanTiming, algorithm: 'bully', voters: 3, isDurable: true }),
    )
  const old = WireSettings.encode(rest)

  it('applies the default limits to operations', () => {
    assert.deepEqual(limitsOf(old), { ...defaultLimits, isProvisional: true })
  })

  it('a peer with the defaults takes part in it', () => {
    const own = encodeSettings({
      timing: lanTiming,
      algorithm: 'bully',
      voters: 3,
      isDurable: true,
    })
    assert.equal(optionsDifference(own, old), undefined)
  })
})
