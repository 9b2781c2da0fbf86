import type { PeerOptions } from '../options/peer-options.ts'
import { guardedLogger } from '../reporting/logger.ts'
import { stderrLogger } from '../reporting/stderr-logger.ts'

/** Warns about a call, through the logger of its options. */
export function warnAbout(
  { cluster, logger = stderrLogger }: Pick<PeerOptions, 'cluster' | 'logger'>,
  text: string,
  fields: object = {},
): void {
  guardedLogger(logger).warn({ cluster, ...fields }, text)
}
