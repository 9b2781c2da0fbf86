/** The scripted scenarios of every kind of run. */
import { manyKeys } from './bootstrap/many-keys.ts'
import { scenarios as classic } from './index.ts'
import type { Scenario } from './scenario.ts'

export const scenarios: readonly Scenario[] = [...classic, ...manyKeys]
