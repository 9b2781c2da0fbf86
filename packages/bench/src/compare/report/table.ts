/** Computes medians and ratios, and formats them as a Markdown table. */
import { percentile } from '@quorate/test-support/percentiles'
import { markdown } from '../../harness/markdown.ts'
import type { SystemName } from '../arguments.ts'

export interface Figure {
  readonly label: string
  readonly unit: '/s' | 'ms' | 'MB' | '%'
  readonly better: 'more' | 'less'
  /** Adds a row with the largest sample, for a duration whose median can hide a timeout. */
  readonly showsSlowest?: boolean
}

/** All samples of one figure, per system, in the order of the repetitions. */
export interface Measured {
  readonly figure: Figure
  readonly samples: Readonly<Partial<Record<SystemName, readonly number[]>>>
}

/** For an even count, returns the lower middle value, so that the result is a real sample. */
export function median(values: readonly number[]): number {
  return percentile(values, 0.5)
}

/**
 * How many times better Quorate is than the best other system. Undefined if either has no sample.
 */
export function ratio({ figure, samples }: Measured): number | undefined {
  const { quorate = [], gateway: _, ...others } = samples
  const medians = Object.values(others)
    .filter((it) => it.length > 0)
    .map(median)
  if (quorate.length === 0 || medians.length === 0) return undefined
  const own = median(quorate)
  return figure.better === 'more' ? own / Math.max(...medians) : Math.min(...medians) / own
}

/** Formats a value with only its meaningful digits. */
export function written(value: number, unit: Figure['unit']): string {
  const digits = unit === '/s' || value >= 100 ? 0 : value >= 10 ? 1 : 2
  const options = { minimumFractionDigits: digits, maximumFractionDigits: digits }
  return `${value.toLocaleString('en-US', options)} ${unit}`
}

/** One cell for each system. */
export function mediansOf({ figure, samples }: Measured, systems: readonly SystemName[]): string[] {
  return systems.map((system) => {
    const own = samples[system] ?? []
    return own.length === 0 ? '–' : written(median(own), figure.unit)
  })
}

export function tableOf(measured: readonly Measured[], systems: readonly SystemName[]): string {
  const cellsOf = (row: Measured) => {
    const times = ratio(row)
    const writtenTimes = times === undefined ? '–' : `${written(times, 'ms').slice(0, -3)} ×`
    return [row.figure.label, ...mediansOf(row, systems), writtenTimes]
  }
  const rows = measured.flatMap((row) => (row.figure.showsSlowest ? [row, slowestOf(row)] : [row]))
  return markdown(['', ...systems, 'ratio to the better'], rows.map(cellsOf))
}

/** The same figure with only the largest sample of each system. */
function slowestOf({ figure, samples }: Measured): Measured {
  const slowest = Object.entries(samples).map(([system, all]) => [
    system,
    all.toSorted((a, b) => a - b).slice(-1),
  ])
  return {
    figure: { ...figure, label: `${figure.label}, slowest` },
    samples: Object.fromEntries(slowest),
  }
}
