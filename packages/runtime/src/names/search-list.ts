/** The search domains of resolv.conf(5), and the full names that they make of a name. */

export interface SearchList {
  readonly domains: readonly string[]
  /** A name with at least this many dots is tried as it is written first. */
  readonly ndots: number
}

const maxNdots = 15
const maxNameLength = 253
const domainPattern = /^[\w-]{1,63}(?:\.[\w-]{1,63})*$/

/** LOCALDOMAIN replaces the file's domains, and RES_OPTIONS amends its options. */
export function parseSearchList(
  resolvConf: string,
  env: Readonly<Record<string, string | undefined>>,
  hostname: string,
): SearchList {
  // The default is the domain of the machine's own name.
  let domains = [hostname.split('.').slice(1).join('.')]
  const options: string[] = []
  for (const line of resolvConf.split('\n')) {
    const [keyword, ...values] = wordsOf(line.replace(/[#;].*/, ''))
    if (keyword === 'options') options.push(...values)
    else if ((keyword === 'search' || keyword === 'domain') && values.length > 0) domains = values
  }
  if (env.LOCALDOMAIN !== undefined) domains = wordsOf(env.LOCALDOMAIN)
  options.push(...wordsOf(env.RES_OPTIONS ?? ''))
  const ndots = options.findLast((option) => /^ndots:\d+$/.test(option))?.slice('ndots:'.length)
  const plain = domains.map((domain) => domain.toLowerCase().replace(/^\.|\.$/g, ''))
  return {
    domains: [...new Set(plain.filter((domain) => domainPattern.test(domain)))],
    ndots: Math.min(Number(ndots ?? 1), maxNdots),
  }
}

/**
 * Returns the full names to try, in order. Unlike in the system's resolver, a name that ends in a
 * search domain counts as complete whatever `ndots` says, which spares it the outside domains.
 */
export function candidatesOf(name: string, { domains, ndots }: SearchList): string[] {
  if (name.endsWith('.')) return [name.slice(0, -1)]
  const searched = domains
    .map((domain) => `${name}.${domain}`)
    .filter(({ length }) => length <= maxNameLength)
  const isComplete =
    name.split('.').length > ndots ||
    domains.some((domain) => name.toLowerCase().endsWith(`.${domain}`))
  return isComplete ? [name, ...searched] : [...searched, name]
}

function wordsOf(text: string): string[] {
  return text.split(/\s+/).filter((word) => word !== '')
}
