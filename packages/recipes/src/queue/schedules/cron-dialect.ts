/** Where the cron text of node-cron differs from croner's. */

const fullNames =
  /\b(?:(?:sun|mon|tues|wednes|thurs|fri|satur)day|january|february|march|april|june|july|august|september|october|november|december)\b/gi

interface Field {
  readonly min: number
  readonly max: number
  readonly names?: readonly string[]
}

/** From the last field to the first, because the seconds are optional. */
const fieldsFromEnd: readonly Field[] = [
  { min: 0, max: 6, names: 'sun mon tue wed thu fri sat'.split(' ') },
  { min: 1, max: 12, names: 'jan feb mar apr may jun jul aug sep oct nov dec'.split(' ') },
  { min: 1, max: 31 },
  { min: 0, max: 23 },
  { min: 0, max: 59 },
  { min: 0, max: 59 },
]

/**
 * Shortens full names, and splits ranges that wrap, such as `22-2`. Every release can read the result,
 * which matters because it is stored. Text that croner accepts stays as it is.
 */
export function inCronerDialect(text: string): string {
  const parts = text.replace(fullNames, (name) => name.slice(0, 3)).split(' ')
  const converted = parts.map((part, i) => {
    const field = fieldsFromEnd[parts.length - 1 - i]
    return field === undefined ? part : part.replace(/[^,+]+/g, (one) => unwrapped(one, field))
  })
  return converted.join(' ')
}

function unwrapped(range: string, { min, max, names = [] }: Field): string {
  const [, from = '', to = '', step] =
    /^(\w+)-(\w+)(?:\/([1-9]\d*))?$/.exec(range.toLowerCase()) ?? []
  const numberOf = (word: string) =>
    names.includes(word) ? names.indexOf(word) + min : Number(/^\d+$/.exec(word) ?? Number.NaN)
  const [first, last] = [numberOf(from), numberOf(to)]
  // Sunday is also 7, which is how croner reads it at the end of a range.
  const isValid = last >= min && first <= (names[0] === 'sun' ? 7 : max) && to !== 'sun'
  if (!(isValid && first > last)) return range
  const [size, by] = [max - min + 1, Number(step ?? 1)]
  const resumed = first + Math.ceil((max + 1 - first) / by) * by - size
  const halves = [[first, max] as const, [resumed, last] as const].filter(([a, b]) => a <= b)
  return halves.map(([a, b]) => `${a}-${b}${step === undefined ? '' : `/${step}`}`).join(',')
}

/** Returns a warning if the text restricts both day fields, of which node-cron requires both. */
export function eitherDayWarning(text: string): string | undefined {
  const parts = text.trim().split(/\s+/)
  const [day, , weekday = ''] = parts.slice(-3)
  const isAny = (part = '') => /^[*?](,|$)/.test(part)
  if (parts.length < 5 || isAny(day) || isAny(weekday) || weekday.startsWith('+')) return undefined
  const both = parts.with(-1, `+${weekday}`).join(' ')
  const either = `'${parts.with(-1, '*').join(' ')}' and '${parts.with(-3, '*').join(' ')}'`
  return (
    ` runs when either day field of '${parts.join(' ')}' matches, as in crontab, but node-cron requires both; ` +
    `for both, write '${both}'; for either, keep this text, or use two schedules, ${either}`
  )
}
