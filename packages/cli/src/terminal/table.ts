/** Lays out rows in aligned columns. */
import { safeLine } from './text.ts'

export type Row = readonly (string | number | undefined)[]

/** Returns the lines, with every cell escaped. An undefined cell is shown as a dash. */
export function table(rows: readonly Row[]): string[] {
  const cells = rows.map((row) => row.map((cell) => safeLine(String(cell ?? '-'))))
  const widths: number[] = []
  for (const row of cells) {
    for (const [i, cell] of row.entries()) widths[i] = Math.max(widths[i] ?? 0, cell.length)
  }
  return cells.map((row) =>
    row.map((cell, i) => (i === row.length - 1 ? cell : cell.padEnd(widths[i] ?? 0))).join('  '),
  )
}

/** Moves the failing entries to the top of a list, and otherwise keeps the order. */
export function failingFirst<T>(all: readonly T[], isFailing: (one: T) => boolean): T[] {
  return all.toSorted((a, b) => Number(isFailing(b)) - Number(isFailing(a)))
}
