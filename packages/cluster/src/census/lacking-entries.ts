/** The rule that a first start needs a majority of a list, so that two parts of it cannot both start. */
import { type Address, type ListEntry, majority } from '@quorate/kernel'

/** The names of the entries that are not accounted for, if they leave no majority. Otherwise empty. */
export function lackingEntries(
  entries: readonly ListEntry[],
  isAccountedFor: (address: Address) => boolean,
): string[] {
  const absent = entries.filter(({ addresses }) => !addresses.some(isAccountedFor))
  const hasMajority = entries.length - absent.length >= majority(entries.length)
  return hasMajority ? [] : absent.map(({ name }) => name)
}
