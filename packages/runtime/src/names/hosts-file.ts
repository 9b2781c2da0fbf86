/** Parses a hosts file (hosts(5)). */
import { isIP } from 'node:net'

/** Returns the addresses of each name, from all of its lines. The keys are in lower case. */
export function parseHostsFile(text: string): ReadonlyMap<string, readonly string[]> {
  const hosts = new Map<string, string[]>()
  for (const line of text.split('\n')) {
    const [address = '', ...names] = line.replace(/#.*/, '').trim().split(/\s+/)
    if (isIP(address) === 0) continue
    for (const name of names.map(hostsKey)) {
      const addresses = hosts.get(name)
      if (addresses === undefined) hosts.set(name, [address])
      else if (!addresses.includes(address)) addresses.push(address)
    }
  }
  return hosts
}

/** Names are compared without case and without a final dot. */
export function hostsKey(name: string): string {
  return name.toLowerCase().replace(/\.$/, '')
}
