/** Decides whether a step costs more than its work explains. */
import type { Reading } from './meter.ts'

export interface Row {
  readonly growth: number
  readonly maxStallMs?: number | undefined
  readonly usual: Reading
  readonly large: Reading
}

/** Below these figures, a garbage collection explains any difference. */
const noiseCpuMs = 300
const noiseStallMs = 250

export function flagsOf({ growth, maxStallMs, usual, large }: Row): string[] {
  const grows = large.cpuMs > Math.max(2.5 * growth * usual.cpuMs, noiseCpuMs)
  const stalls = large.stallMs > (maxStallMs ?? Math.max(3 * usual.stallMs, noiseStallMs))
  return [...(grows ? ['grows'] : []), ...(stalls ? ['stalls'] : [])]
}
