/** The values that make an earlier release refuse a storage directory. */
import {
  featuresValue,
  fourthFeaturesValue,
  laterFeaturesValue,
  thirdFeaturesValue,
} from '@quorate/kernel'
import { type Feature, features } from '@quorate/replicated-state'

/** The last feature of 0.3.0. */
const zookeeper2 = features.indexOf('zookeeper-2')

/** The last feature of 0.4.0. */
const safetyPeriod = features.indexOf('safety-period')

/** The name of each value, and whether a feature needs it. */
export const featureMarks: ReadonlyMap<string, (feature: string) => boolean> = new Map([
  [featuresValue, () => true],
  [laterFeaturesValue, (feature: string) => feature === 'zookeeper-2'],
  [thirdFeaturesValue, (feature: string) => features.indexOf(feature as Feature) > zookeeper2],
  [fourthFeaturesValue, (feature: string) => features.indexOf(feature as Feature) > safetyPeriod],
])
