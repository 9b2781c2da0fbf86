import { QuorateError } from '@quorate/kernel'
import { isWinstonMethod, winstonEntry } from './winston.ts'

/**
 * The logger that a peer writes to. pino, bunyan and others have this shape. Errors go in the field
 * `err`, which those loggers print with message and stack. A winston logger is detected, and is
 * called in its own way.
 */
export interface Logger {
  debug: (fields: object, message: string) => void
  info: (fields: object, message: string) => void
  warn: (fields: object, message: string) => void
  error: (fields: object, message: string) => void
}

/** Describes a thrown value in a log message, which is all that most viewers show. Never throws. */
export function messageOf(thrown: unknown): string {
  try {
    const { message, code } = Object(thrown)
    return String(message || code || thrown)
  } catch {
    return 'a value without a text'
  }
}

/** These sources pass on the errors of sockets and libraries, which do not say what failed. */
const subjects: Readonly<Record<string, string>> = {
  datagrams: 'the UDP socket has a problem: ',
  streams: 'a connection between peers has a problem: ',
  gossip: 'gossip has a problem: ',
}

/** Returns the function that logs the problems which the runtime tolerates. */
export function runtimeWarner(logger: Logger) {
  const log = guardedLogger(logger)
  return (source: string, err: unknown): void =>
    log.warn({ source, err }, `${subjects[source] ?? ''}${messageOf(err)}`)
}

/** Returns the log message for the error that blocks storage: a stalled write or a full disk. */
export function storageWarning(error: Error): string {
  if (deletedDirectoryOf(error) !== undefined) return 'storage has lost its files'
  return isStalledWrite(error) ? 'a storage write has stalled' : 'storage is full'
}

/** The directory, if the error says that its files are gone. */
export function deletedDirectoryOf(error: Error | undefined): string | undefined {
  const isDeleted = error instanceof QuorateError && error.data.problem === 'deleted'
  return isDeleted ? String(error.data.directory) : undefined
}

function isStalledWrite(error: Error): boolean {
  return error instanceof QuorateError && error.data.problem === 'no-answer'
}

const ignore = () => {}

/** The base of a logger that writes only some levels. */
export const silentLogger: Logger = { debug: ignore, info: ignore, warn: ignore, error: ignore }

/** Wraps a logger so that one that throws or rejects stops neither the peer nor the process. */
export function guardedLogger(logger: Logger): Logger {
  const guard = (level: keyof Logger) => (fields: object, message: string) => {
    try {
      const written: unknown = isWinstonMethod(logger, logger[level])
        ? Reflect.apply(logger[level], logger, [winstonEntry(fields, message)])
        : logger[level](fields, message)
      if (typeof written === 'object') Promise.resolve(written).catch(ignore)
    } catch {
      // There is nowhere left to report this error.
    }
  }
  return { debug: guard('debug'), info: guard('info'), warn: guard('warn'), error: guard('error') }
}
