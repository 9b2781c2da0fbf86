/** Takes samples in alternating rounds, and reports the ratios of those from the same round. */
import { percentile } from '@quorate/test-support/percentiles'
import { type Figure, median, written } from '../compare/report/table.ts'

/** One value for each round. It is undefined if the measurement failed. */
export type Samples = readonly (number | undefined)[]

export interface Paired {
  readonly figure: Figure
  readonly reference: Samples
  readonly subject: Samples
}

/**
 * Measures each side once a round, and returns each side's results. Every other round has the
 * reverse order, so that a machine that speeds up or slows down favours no side.
 */
export async function alternate<Side, Result>(
  sides: readonly Side[],
  rounds: number,
  measure: (side: Side) => Promise<Result>,
): Promise<Result[][]> {
  const all = sides.map((side) => ({ side, results: [] as Result[] }))
  for (let round = 0; round < rounds; round++) {
    for (const { side, results } of round % 2 === 0 ? all : all.toReversed()) {
      results.push(await measure(side))
    }
  }
  return all.map(({ results }) => results)
}

export const pairedHead = ['', 'Reference', 'Subject', 'Cost ratio', 'Quartiles', 'Pairs']

/** The cells below `pairedHead`. The ratio of rates is inverted, so below 1 is always a gain. */
export function pairedCells({ figure, reference, subject }: Paired): string[] {
  const pairs = reference.flatMap((before, round) => {
    const after = subject[round]
    return before === undefined || after === undefined ? [] : [{ before, after }]
  })
  if (pairs.length === 0) return [figure.label, '–', '–', '–', '–', '0']
  const ratios = pairs.map(({ before, after }) =>
    figure.better === 'less' ? after / before : before / after,
  )
  const ratioAt = (share: number) => percentile(ratios, share).toFixed(2)
  return [
    figure.label,
    written(median(pairs.map(({ before }) => before)), figure.unit),
    written(median(pairs.map(({ after }) => after)), figure.unit),
    ratioAt(0.5),
    pairs.length < 3 ? '–' : `${ratioAt(0.25)}–${ratioAt(0.75)}`,
    String(pairs.length),
  ]
}
