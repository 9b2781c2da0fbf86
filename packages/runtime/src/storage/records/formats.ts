/** Looks up format numbers in the kernel's table of storage formats. */
import { storageFormats } from '@quorate/kernel'

const [unmarked] = storageFormats
export const oldestFormat = unmarked.format
export const newestFormat = Math.max(...storageFormats.map((row) => row.journalFormat))

export function formatOf(values: ReadonlyMap<string, unknown>): number {
  return (storageFormats.findLast(({ mark }) => mark && values.has(mark)) ?? unmarked).format
}

export function journalFormatOf(format: number): number {
  return (storageFormats.findLast((row) => row.format <= format) ?? unmarked).journalFormat
}

export function isJournalFormat(format: number | undefined): boolean {
  return storageFormats.some((row) => row.journalFormat === format)
}
