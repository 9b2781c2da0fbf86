/** Node skips the `exit` listeners when a signal ends the process, but loggers flush in them. */
import { inspect } from 'node:util'

/**
 * Calls each listener once, and then `end`. `process.emit('exit')` would skip the listeners after one
 * that throws, and would tell the hooks of the package `signal-exit` that there was no signal.
 */
export function runExitListeners(code: number, end: () => void): void {
  const listeners = process.rawListeners('exit')
  const callRest = () => {
    for (let next = listeners.shift(); next !== undefined; next = listeners.shift()) {
      try {
        Reflect.apply(next, process, [code])
      } catch (error) {
        // `emitWarning` waits for the next tick, which never comes.
        process.emit('warning', new Error(`a listener of exit failed: ${inspect(error)}`))
      }
    }
    process.removeAllListeners('exit')
    end()
  }
  // A listener that calls `process.exit()` continues here.
  process.removeAllListeners('exit').on('exit', callRest)
  callRest()
}
