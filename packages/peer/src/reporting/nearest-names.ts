/** Suggests the name that was meant, for a misspelt event or option. */
import editDistance from 'leven'

/** Returns the names that are closest to `given`: as a whole, in one part, or without their unit. */
export function nearestNames(given: string, known: readonly string[]): string[] {
  const wanted = letters(given.slice(0, 100))
  const distances = known.map((name) => {
    const spellings = [name, ...name.replace(/Ms$/, '').split(':')]
    return Math.min(...spellings.map((spelling) => editDistance(wanted, letters(spelling))))
  })
  const least = Math.min(...distances, Math.ceil(wanted.length / 3))
  return known.filter((_, i) => distances[i] === least)
}

export function didYouMean(names: readonly string[]): string | undefined {
  const quoted = names.map((name) => `'${name}'`)
  return quoted.length === 0 ? undefined : `did you mean ${quoted.join(' or ')}?`
}

function letters(name: string): string {
  return name.toLowerCase().replace(/[^a-z]/g, '')
}
