export const maxNamed = 5

/** The first few addresses or names in order, for a warning. */
export function named(names: readonly string[]): string {
  const more = names.length - maxNamed
  const first = names.toSorted().slice(0, maxNamed).join(', ')
  return more > 0 ? `${first}, and ${more} more` : first
}
