import { setImmediate } from './time/real-time.ts'

/** The number of warnings whose write to stderr may still fail. */
let pending = 0

const ignore = () => {}

/**
 * Like `process.emitWarning`, but the process survives if stderr cannot be written, as on a full
 * disk or a closed pipe. Node ignores only the first such error, and the second is an uncaught
 * exception.
 */
export function emitWarning(warning: string | Error): void {
  if (pending++ === 0) process.stderr.on('error', ignore)
  process.emitWarning(warning)
  // Node prints the warning in the next tick, and reports a failed write in a later one.
  setImmediate(() => {
    if (--pending === 0) process.stderr.off('error', ignore)
  })
}
