/** The folders in which the caller of a lock queues: one for each name, or two for a long name. */
import { requireRule } from '@quorate/peer/stateless'
import { checkName, type RecipeState } from '../arguments.ts'
import { isRefusal } from '../keys/outcomes.ts'
import { longestKey, recipePath, shortPath } from '../names/recipe-keys.ts'
import type { Folders } from './wait-queue.ts'

const maxNames = 512
const rule = `at most limits.transactionSteps, which is never above ${maxNames} (lock fewer at once)`

/**
 * All callers of a long name meet at its short path, whatever the limit is or becomes. If the
 * name's own path fits the limit they take that too, from which the tools read the whole name.
 */
export function lockFolders(state: RecipeState, names: readonly string[]): Folders {
  const distinct = names.length === 1 ? [...names] : [...new Set(names)]
  requireRule('names.length', distinct.length, distinct.length <= maxNames, rule)
  for (const name of distinct) checkName(name)
  let paths: { readonly own: string; readonly short: string | undefined }[] | undefined
  return async (signal) => {
    // A call that is refused under overload never gets here.
    paths ??= distinct.map((name) => ({
      own: recipePath('locks', name),
      short: shortPath('locks', name),
    }))
    // A peer knows the cluster's limit only once it has joined.
    if (paths.some(({ short }) => short !== undefined)) await state.sync({ signal })
    return paths.flatMap(({ own, short }) => {
      if (short === undefined) return [own]
      return fits(state, own) ? [short, own] : [short]
    })
  }
}

function fits({ local }: RecipeState, folder: string): boolean {
  try {
    local.get(longestKey('locks', folder))
    return true
  } catch (error) {
    if (isRefusal(error, 'ERR_QUORATE_PATH')) return false
    throw error
  }
}
