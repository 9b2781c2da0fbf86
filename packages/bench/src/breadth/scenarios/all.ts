import type { Scenario } from '../scenario.ts'
import { adapterScenarios } from './adapters.ts'
import { jobScenarios } from './jobs.ts'
import { keyScenarios } from './keys.ts'
import { lockScenarios } from './locks.ts'
import { queueScenarios } from './queues.ts'
import { recipeScenarios } from './recipes.ts'
import { toolScenarios } from './tools.ts'

export const scenarios: readonly Scenario[] = [
  ...keyScenarios,
  ...lockScenarios,
  ...queueScenarios,
  ...jobScenarios,
  ...recipeScenarios,
  ...adapterScenarios,
  ...toolScenarios,
]

/** `rows` has names, separated by commas. Without it, all are chosen. */
export function chooseScenarios(rows: string | undefined): readonly Scenario[] {
  if (rows === undefined) return scenarios
  return rows.split(',').map((wanted) => {
    const found = scenarios.find(({ name }) => name === wanted)
    if (found === undefined) throw new Error(`There are no rows named "${wanted}".`)
    return found
  })
}
