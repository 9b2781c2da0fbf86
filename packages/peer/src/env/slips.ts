/** Finds variables that are valid but probably not meant. A working cluster may depend on them. */
import { leftoverIn } from '../options/leftovers.ts'
import { didYouMean, nearestNames } from '../reporting/nearest-names.ts'
import { secretNames, verbatimNames } from './variables.ts'

/** The command reads or sets these, but not for a peer. */
const ofCommand = /^QUORATE_(TIMEOUT|LOCK|LOCK_HOLDERS|FENCING_TOKEN|UI_\w+|ZOOKEEPER(_\w+)?)$/

/** Returns a warning about the value, if it needs one. Any value may be a secret, so none is shown. */
export function slipInValue(name: string, text: string): string | undefined {
  const isSecret = secretNames.includes(name)
  // A generated password may start with a quote, and have another in its middle.
  const quotes = isSecret ? /^\s*(["']).*\1[,;]?(\s|$)/s : /^\s*(["']).*\1/s
  if (verbatimNames.includes(name) && (quotes.test(text) || /\s#\s/.test(text))) {
    return `${name} contains quotes or a comment, which count as part of it; peers without them belong to another cluster`
  }
  const leftover = leftoverIn(text, { isSecret })
  return leftover && `${name} ${leftover}`
}

/** Returns a warning about a name that is not in `known`, unless the command uses it. */
export function slipInName(name: string, known: readonly string[]): string | undefined {
  if (ofCommand.test(name)) return undefined
  const suffixes = known.map((one) => one.replace('QUORATE', ''))
  const nearest = nearestNames(name.toUpperCase().replace('QUORATE', ''), suffixes).map(
    (one) => `QUORATE${one}`,
  )
  const advice = didYouMean(nearest) ?? `the variables are ${known.join(', ')}`
  // A name can hold the rest of a line that lacks its equals sign.
  return `Quorate ignores the unknown variable ${/^\w+/.exec(name)}; ${advice}`
}
