/** Parses the values of variables, and of the command's flags. The peer checks their ranges. */
import { isLoopback } from '@quorate/runtime'
import { given } from '../arguments/rules.ts'

/** The caller adds the name of the variable or flag. `rule` completes "must be …". */
export class UnreadableText extends Error {
  readonly rule: string

  constructor(rule: string) {
    super(`Use ${rule}.`)
    this.rule = rule
  }
}

export function isOff(text: string): boolean {
  return /^(false|0|off|no)$/i.test(text.trim())
}

export function isOn(text: string): boolean {
  return /^(true|1|on|yes)$/i.test(text.trim())
}

export function isLoopbackHost(text: string): boolean {
  return /^localhost$/i.test(text.trim()) || isLoopback(text.trim())
}

export function parseSwitch(text: string): boolean {
  if (isOff(text) || isOn(text)) return isOn(text)
  throw new UnreadableText('true or false')
}

export function parseInteger(text: string): number {
  if (/^-?\d+$/.test(text.trim()) && Number.isSafeInteger(Number(text))) return Number(text)
  throw new UnreadableText('a whole number')
}

export function parsePort(text: string): number {
  if (/^\d{1,5}$/.test(text.trim()) && Number(text) <= 65_535) return Number(text)
  throw new UnreadableText('a port from 0 to 65535')
}

/** Parses a list separated by commas or spaces. A repeated flag adds to the list. */
export function parseList(text: string, earlier: readonly string[] = []): string[] {
  return [...earlier, ...text.split(/[\s,]+/).filter((entry) => entry !== '')]
}

/** Splits only at commas, because Windows has names such as `Ethernet 2`. */
export function parseInterfaces(text: string): { interfaces: string[] } {
  return { interfaces: text.split(',').map((name) => name.trim()) }
}

/** Parses `name=number,name=number`. */
export function parseNumbers(text: string): Record<string, number> {
  const pairs = text
    .split(',')
    .filter((pair) => pair.trim() !== '')
    .map((pair) => /^\s*(\w+)\s*=\s*(\d+(?:\.\d+)?)\s*$/.exec(pair))
  if (pairs.length === 0 || pairs.includes(null)) {
    throw new UnreadableText('NAME=NUMBER, or several with commas between them')
  }
  return Object.fromEntries(pairs.map((pair) => [pair?.[1], Number(pair?.[2])]))
}

const presets = ['local', 'datacenter', 'lan', 'economy', 'wan'] as const

type TimingFlag = (typeof presets)[number] | Record<string, number>

export function parseTiming(text: string): TimingFlag {
  const name = text.trim()
  const preset = presets.find((known) => known === name.toLowerCase())
  if (preset !== undefined) return preset
  if (name.includes('=')) return parseNumbers(name)
  throw new UnreadableText(
    'datacenter, local, lan, wan, economy, or values such as sessionTimeoutMs=8000',
  )
}

/** `none` is for a peer that only joins, whatever its code says. */
export function parseBootstrap(text: string): 'auto' | { expect: number } | undefined {
  if (text.trim().toLowerCase() === 'none') return undefined
  if (text.trim().toLowerCase() === 'auto') return 'auto'
  if (/^\d+$/.test(text.trim())) return { expect: Number(text) }
  throw new UnreadableText('auto, or the number of initial voters, or none')
}

export function parseCrashEvidence(text: string): 'auto' | 'lifelines' | 'off' {
  const name = text.trim().toLowerCase()
  if (name === 'auto' || name === 'lifelines' || name === 'off') return name
  const hint = name.includes('/') ? ' (the default needs no trusted subnets)' : ''
  throw new UnreadableText(`lifelines, auto or off${hint}`)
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
  if (/^\d+$/.test(host ?? '')) throw new UnreadableText(`:${host} for a port alone`)
  return given({
    host: v6 ?? (host || undefined),
    port: port === undefined ? undefined : parsePort(port),
  })
}
