/**
 * Keeps the descriptors of a pair close together. The kernel closes those of a dead process in order,
 * so thousands of sockets between the two lines would make them end too far apart.
 */
import { closeSync, openSync } from 'node:fs'
import type { Socket } from 'node:net'
import { devNull } from 'node:os'
import { nextTick } from '../time/real-time.ts'

/** Closing this many sockets takes a few milliseconds. */
export const maxDistance = 128

/** Calls `connect`, which connects two sockets. Another thread can still take their descriptors first. */
export function connectTogether(connect: () => readonly Socket[]): readonly Socket[] {
  // Node makes a socket's descriptor on the next tick, so nothing else runs between these ticks.
  let fillers: readonly number[] = []
  nextTick(() => {
    fillers = fillLoneDescriptors()
  })
  const sockets = connect()
  nextTick(() => {
    for (const filler of fillers) closeSync(filler)
  })
  return sockets
}

/** Node has no public way to ask for a descriptor. Without one, the sockets count as far apart. */
export function areTogether(sockets: readonly Socket[]): boolean {
  const [first = -1, second = -1] = sockets.map(
    (socket) => (socket as { _handle?: { fd?: number } | null })._handle?.fd,
  )
  return first >= 0 && second >= 0 && Math.abs(first - second) <= maxDistance
}

/** A new descriptor is the lowest free one. This takes them until the next two are close together. */
function fillLoneDescriptors(): number[] {
  const taken: number[] = []
  const distance = () => Math.abs((taken.at(-1) ?? 0) - (taken.at(-2) ?? Number.POSITIVE_INFINITY))
  try {
    while (distance() > maxDistance) taken.push(openSync(devNull, 'r'))
  } catch {
    // The process is at its limit, or may not read the file. The lines then get what is free.
  }
  for (const free of taken.splice(-2)) closeSync(free)
  return taken
}
