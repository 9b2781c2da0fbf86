/** The keys that the facts about a recipe are read from. Without a name, those of all names. */
import type { CopyScope } from '@quorate/peer/internal'
import { type RecipeKind, recipeKeys } from '@quorate/recipes'
import { scheduleFolders, shortPath } from '@quorate/recipes/internal'

export function recipeScope(kinds: readonly RecipeKind[], name: string | undefined): CopyScope {
  const paths = kinds.flatMap((kind) => {
    if (kind === 'schedules') return scheduleFolders(name)
    if (!name) return [`/recipes/${kind}`, `/recipes/escaped/${kind}`]
    return [recipeKeys.pathOf(kind, name), shortPath(kind, name) ?? []].flat()
  })
  return { paths: [...new Set(paths)], depth: 'subtree' }
}
