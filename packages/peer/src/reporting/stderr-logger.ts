/** The default logger: warnings and errors on stderr, at a bounded rate. */
import { inspect } from 'node:util'
import { type RealTime, realTime } from '../async/real-time.ts'
import { guardedLogger, type Logger, messageOf, silentLogger } from './logger.ts'

const periodMs = 60_000
const linesOfKind = 10

/** A kind is a message's first three words. Further kinds have one word, and then all count as one. */
const maxKinds = 20

export const stderrLogger: Logger = {
  ...silentLogger,
  warn: boundedLog('warning'),
  error: boundedLog('error'),
}

/** Limits each kind of message by itself, so that a queue's failing items cannot hide a lost quorum. */
export function boundedLog(level: string, time: RealTime = realTime): Logger['warn'] {
  const kinds = new Map<string, { count: number; last: string }>()
  const endPeriod = () => {
    for (const { count, last } of kinds.values()) {
      if (count > linesOfKind)
        print(level, `left out ${count - linesOfKind} more, such as: ${last}`)
    }
    kinds.clear()
  }
  return (fields, message) => {
    if (kinds.size === 0) time.setTimeout(endPeriod, periodMs).unref()
    const words = message.slice(0, 200).match(/(?<!\S)[a-z]+\b(?=:?(\s|$))/gi) ?? []
    const fits = (kind: string, i: number) => kinds.has(kind) || kinds.size < (i + 1) * maxKinds
    const kind = [3, 1].map((length) => words.slice(0, length).join(' ')).find(fits) ?? ''
    const count = (kinds.get(kind)?.count ?? 0) + 1
    kinds.set(kind, { count, last: message })
    if (count <= linesOfKind) print(level, message, fields)
  }
}

/** Tells something that is no problem. The default logger leaves out the level `info`. */
export function printNote(logger: Logger, message: string): void {
  if (logger === stderrLogger) print('note', message)
  else guardedLogger(logger).info({}, message)
}

/** Ends the process after a `fatal` event that had no listener. */
export function exitAfterFatal(error: unknown, logger: Logger): void {
  // The application's logger may write later, or somewhere else.
  const fields = logger === stderrLogger ? {} : { err: error }
  print('error', 'the process exits, because its peer has stopped with a fatal error', fields)
  process.exit(1)
}

/** Leaves out an error's other fields, where an HTTP client keeps its credentials. */
function stackOf(error: unknown, depth = 0): string {
  const { stack, errors, cause = errors?.[0] } = Object(error)
  const text = typeof stack === 'string' ? stack : messageOf(error)
  return cause == null || depth === 3 ? text : `${text}\nCaused by ${stackOf(cause, depth + 1)}`
}

/** Writes at once, unlike a process warning, which an exit loses and `--no-warnings` hides. */
function print(level: string, message: string, fields: object = {}): void {
  const { err, ...rest } = fields as { err?: unknown }
  const details = Object.entries({ ...rest, code: Object(err).code })
    .filter(
      ([, value]) => value !== undefined && !(typeof value === 'string' && message.includes(value)),
    )
    .map(([name, value]) => ` ${name}=${inspect(value, { breakLength: Infinity, compact: true })}`)
  // The runtime's messages have a `source`, and already say all that their error does.
  const cause = err === undefined || 'source' in rest ? '' : `\n${stackOf(err)}`
  // Ids and errors of the application can neither forge a line nor control a terminal.
  const text = `${message}${details.join('')}${cause}`
    .replace(/(?!\n)[\p{Cc}\p{Zl}\p{Zp}\p{Bidi_Control}]/gu, '?')
    .replaceAll('\n', '\n  ')
  const { stderr } = process
  stderr.write(`quorate ${level}: ${text}\n`, (failure) => {
    // A full disk or a closed pipe would otherwise end the process.
    if (failure && stderr.listenerCount('error') === 0) stderr.once('error', () => {})
  })
}
