import assert from 'node:assert/strict'
import { lanTiming } from '@quorate/kernel'
import {
  baselineFeatures,
  type Configuration,
  defaultLimits,
  type Feature,
  features,
} from '@quorate/replicated-state'
import { CurrentSettings } from '../../src/settings/current-settings.ts'
import { changeSettings, encodeSettings } from '../../src/settings/settings.ts'

describe('the current settings', () => {
  const given = { timing: lanTiming, limits: defaultLimits }
  const own = encodeSettings({ ...given, algorithm: 'bully', voters: 5, isDurable: false })
  const rules = { supported: features, isObserver: false }

  function clusterWith(feature: Feature): Configuration {
    const settings = changeSettings(own, { feature })
    return { foundingId: feature, voters: ['a'], seats: 5, settings }
  }

  it("show the features of the cluster that replaced this peer's", () => {
    const current = new CurrentSettings({ id: 'a', ...given, ...rules })
    assert.deepEqual(current.view(clusterWith('reconfigure')).features, [
      ...baselineFeatures,
      'reconfigure',
    ])
    assert.deepEqual(current.view(undefined).features, [])
    assert.deepEqual(current.view(clusterWith('reconfigure')).features, [
      ...baselineFeatures,
      'reconfigure',
    ])
    assert.deepEqual(current.view(clusterWith('advance')).features, baselineFeatures)
  })

  it('stay the same object while nothing changes', () => {
    const current = new CurrentSettings({ id: 'a', ...given, ...rules })
    assert.equal(current.view(undefined), current.view(undefined))
    assert.equal(current.view(clusterWith('advance')), current.view(clusterWith('advance')))
  })
})
