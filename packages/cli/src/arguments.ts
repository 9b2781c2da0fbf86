/** Parses the values of flags and arguments. The peer checks their ranges. */
import { maxTimerMs } from '@quorate/peer/internal'
import { InvalidArgumentError } from 'commander'

const unitsMs: Readonly<Record<string, number>> = {
  ms: 1,
  s: 1_000,
  m: 60_000,
  h: 3_600_000,
  d: 86_400_000,
}

/** Parses `500ms`, `1.5s`, `2m`, `1h` or `7d` into milliseconds. A bare number means seconds. */
export function parseDuration(text: string): number {
  const [, amount, unit = 's'] = /^(\d+(?:\.\d+)?)\s*(ms|s|m|h|d)?$/.exec(text.trim()) ?? []
  if (amount === undefined) throw new InvalidArgumentError('Use a duration such as 500ms or 10s.')
  return Math.round(Number(amount) * (unitsMs[unit] as number))
}

/** Parses a duration that a timer will wait for. */
export function parseTimeout(text: string): number {
  const ms = parseDuration(text)
  if (ms < 1 || ms > maxTimerMs) throw new InvalidArgumentError('Use a duration from 1ms to 24d.')
  return ms
}

export function parseInteger(text: string): number {
  if (/^-?\d{1,15}$/.test(text.trim())) return Number(text)
  throw new InvalidArgumentError('Use a whole number.')
}

export function parsePort(text: string): number {
  if (/^\d{1,5}$/.test(text.trim()) && Number(text) <= 65_535) return Number(text)
  throw new InvalidArgumentError('Use a port from 0 to 65535.')
}

/** Raising tokens cannot be undone, so a mistyped one must not take them out of a signed BIGINT. */
const tokenLimit = 9n * 10n ** 18n

export function parseToken(text: string): bigint {
  if (/^\d{1,40}$/.test(text.trim()) && BigInt(text) < tokenLimit) return BigInt(text)
  throw new InvalidArgumentError(
    `Use a fencing token, which is a whole number below ${tokenLimit}.`,
  )
}

/** Parses a list separated by commas or spaces. A repeated flag adds to the list. */
export function parseList(text: string, earlier: readonly string[] = []): string[] {
  return [...earlier, ...text.split(/[\s,]+/).filter((entry) => entry !== '')]
}

/** Parses `name=number,name=number`. */
export function parseNumbers(text: string): Record<string, number> {
  const pairs = text
    .split(',')
    .filter((pair) => pair.trim() !== '')
    .map((pair) => /^\s*(\w+)\s*=\s*(\d+(?:\.\d+)?)\s*$/.exec(pair))
  if (pairs.length === 0 || pairs.includes(null)) {
    throw new InvalidArgumentError('Use NAME=NUMBER, or several with commas between them.')
  }
  return Object.fromEntries(pairs.map((pair) => [pair?.[1], Number(pair?.[2])]))
}

const presets = ['local', 'fast', 'datacenter', 'lan', 'wan'] as const

export type TimingFlag = (typeof presets)[number] | Record<string, number>

export function parseTiming(text: string): TimingFlag {
  const name = text.trim()
  const preset = presets.find((known) => known === name)
  if (preset !== undefined) return preset
  if (name.includes('=')) return parseNumbers(name)
  throw new InvalidArgumentError(
    'Use datacenter, local, lan, wan, or values such as sessionTimeoutMs=8000.',
  )
}

export function parseBootstrap(text: string): 'auto' | { expect: number } {
  if (text.trim() === 'auto') return 'auto'
  if (/^\d+$/.test(text.trim())) return { expect: Number(text) }
  throw new InvalidArgumentError('Use auto, or the number of initial voters.')
}

/** Parses `lifelines`, `auto`, `off`, or the subnets to trust besides those of `auto`. */
export function parseCrashEvidence(
  text: string,
): 'lifelines' | 'auto' | 'off' | { trustedSubnets: string[] } {
  const name = text.trim()
  if (name === 'lifelines' || name === 'auto' || name === 'off') return name
  const trustedSubnets = parseList(text)
  if (name !== '' && trustedSubnets.every((it) => it.includes('/'))) return { trustedSubnets }
  throw new InvalidArgumentError('Use lifelines, auto, off, or subnets such as 10.244.0.0/16.')
}

export interface Listen {
  readonly host?: string | undefined
  readonly port?: number | undefined
}

/** Parses `host`, `host:port`, `:port`, `[v6]:port` or a bare IPv6 address. */
export function parseListen(text: string): Listen {
  const match = /^(?:\[(.+)\]|([^:]*))(?::(\d+))?$/.exec(text.trim())
  if (match === null) return { host: text.trim() }
  const [, v6, host, port] = match
  if (/^\d+$/.test(host ?? '')) throw new InvalidArgumentError(`For a port alone, use :${host}.`)
  return { host: v6 ?? (host || undefined), port: port === undefined ? undefined : parsePort(port) }
}

/** Drops the trailing slash that people type after a folder. */
export function parsePath(text: string): string {
  return text.length > 1 && text.endsWith('/') ? text.slice(0, -1) : text
}

/** Parses the path of a subtree. A backup's or a source's own paths decide whether it exists. */
export function parseSubtree(text: string): string {
  const path = parsePath(text)
  if (/^(\/|(\/[^/]+)+)$/.test(path)) return path
  throw new InvalidArgumentError('Use a path that begins with a slash, such as /kafka.')
}
