/** Which options of `discovery` list the peers, and what that means for multicast. */
import type { PeerOptions } from './peer-options.ts'

export const listFields = ['seeds', 'dns', 'file', 'resolve', 'kubernetes'] as const

/** `text.split(',')` leaves such entries after a trailing comma, and for an empty text. */
export function isBlank(entry: unknown): boolean {
  return typeof entry === 'string' && entry.trim() === ''
}

export function hasList(discovery: PeerOptions['discovery']): boolean {
  const entries = listFields.flatMap((field): unknown => discovery?.[field] ?? [])
  return !entries.every(isBlank)
}

/** The default of `discovery.lan`. Beside a list, multicast would join clusters that the lists keep apart. */
export function defaultLan({ listen, discovery }: Partial<PeerOptions>): boolean {
  return listen?.host?.trim() === 'lan' || !hasList(discovery)
}
