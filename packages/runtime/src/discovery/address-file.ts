/**
 * Parses a file of addresses, `host:port`. Line ends, commas, semicolons and spaces separate the
 * addresses, and `#` starts a comment. A wrong entry does not affect the others.
 */
import { type Address, mayHoldSecret, notShown } from '@quorate/kernel'
import { parseHostName } from '../names/dns-name.ts'
import { listedAddress, listedRule } from '../net/routable.ts'

/** Maximum addresses used from one file. */
export const maxFileAddresses = 1_024

/** Each name costs a lookup every 10 s, so a file may have fewer names than IP addresses. */
export const maxFileNames = 256

const shownCharacters = 40

export interface WrongLine {
  /** The first line is 1. */
  readonly line: number
  readonly rule: string
  /** The start of the entry, quoted, so that an operator can find it. */
  readonly shown: string
}

/**
 * Returns each host name and each IP address that `from` can talk to, once, and the first wrong
 * entry of each line.
 */
export function parseAddressFile(
  text: string,
  from: string,
): { addresses: Address[]; wrong: WrongLine[] } {
  const addresses = new Set<Address>()
  const wrong: WrongLine[] = []
  let names = 0
  /** Returns the rule that the entry breaks, if any. */
  const add = (entry: string): string | undefined => {
    const address = listedAddress(from, entry)
    if (address === undefined) return listedRule(from)
    if (addresses.has(address)) return undefined
    if (addresses.size >= maxFileAddresses) {
      return `one of at most ${maxFileAddresses} addresses`
    }
    if (parseHostName(address) !== undefined && ++names > maxFileNames) {
      return `one of at most ${maxFileNames} host names`
    }
    addresses.add(address)
    return undefined
  }
  for (const [i, line] of text.split(/\r\n|\r|\n/).entries()) {
    const [content = ''] = line.split('#')
    for (const entry of entriesOf(content)) {
      const rule = add(entry)
      if (rule === undefined || wrong.at(-1)?.line === i + 1) continue
      wrong.push({ line: i + 1, rule, shown: shown(entry, content) })
    }
  }
  return { addresses: [...addresses], wrong }
}

/** Skips quotes and the brackets of a JSON array. `\s` also matches a byte order mark. */
function entriesOf(line: string): string[] {
  return line.split(/[\s,;"']+/).filter((entry) => !/^\[?\]?$/.test(entry))
}

/** The path may lead to the file that holds the secret, so a long word is not shown. */
function shown(entry: string, line: string): string {
  const isHidden = mayHoldSecret(line) || /^[^.:]{16,}$/.test(entry)
  return JSON.stringify(isHidden ? notShown : entry.slice(0, shownCharacters))
}
