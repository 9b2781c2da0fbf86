/** Returns the nearest-rank percentile of the values. `share` is from 0 to 1. */
export function percentile(values: readonly number[], share: number): number {
  const sorted = values.toSorted((a, b) => a - b)
  const rank = Math.max(1, Math.ceil(sorted.length * share))
  return sorted[rank - 1] ?? Number.NaN
}

export const percentileHead: readonly string[] = ['p50', 'p90', 'p99', 'max']

/** The cells below `percentileHead`. */
export function percentileRow(values: readonly number[]): string[] {
  return [0.5, 0.9, 0.99, 1].map((share) => percentile(values, share).toFixed(1))
}
