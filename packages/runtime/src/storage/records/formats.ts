/**
 * The numbers of the storage formats. All have the same records: a higher number only makes an earlier
 * release refuse a directory. So a feature that adds a kind of log entry needs two new numbers.
 */

export const oldestFormat = 3
/** The format of every directory that this release has written to. */
export const writtenFormat = 11
/** Replaces `writtenFormat` while a journal may hold later writes. */
export const newestFormat = 12

export function isJournalFormat(format: number | undefined): boolean {
  return format === 6 || format === 8 || format === 10 || format === 12
}
