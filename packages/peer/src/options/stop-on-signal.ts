/** The checks of the option `stopOnSignal`. */
import { Server } from 'node:net'
import { requireBoolean, requireFields, requireRule } from '../arguments/rules.ts'
import { checkDrainMs } from '../jobs/drain-options.ts'
import type { Closer, PeerOptions } from './peer-options.ts'

const leaveSignals = ['SIGUSR2', 'SIGHUP', 'SIGQUIT', 'SIGBREAK', 'SIGTERM', 'SIGINT']

export function resolveStopOnSignal(
  option: PeerOptions['stopOnSignal'] = false,
): PeerOptions['stopOnSignal'] {
  if (typeof option === 'boolean') return option
  const fields = ['drainMs', 'delayExit', 'close', 'leaveOn']
  requireFields('stopOnSignal', option, fields, `true or false, or { ${fields.join(', ')} }`)
  const { drainMs, delayExit, close, leaveOn } = option
  checkDrainMs('stopOnSignal.drainMs', drainMs)
  if (delayExit !== undefined) requireBoolean('stopOnSignal.delayExit', delayExit)
  const isSignal = leaveOn === undefined || leaveSignals.includes(leaveOn)
  requireRule('stopOnSignal.leaveOn', leaveOn, isSignal, `one of ${leaveSignals.join(', ')}`)
  return {
    drainMs,
    ...(delayExit !== undefined && { delayExit }),
    ...(close !== undefined && { close: checkedClosers(close) }),
    ...(leaveOn !== undefined && { leaveOn }),
  }
}

function checkedClosers(close: readonly Closer[]): Closer[] {
  requireRule('stopOnSignal.close', close, Array.isArray(close), 'an array, such as [server]')
  return Array.from(close, (closer, i) => {
    const { listen, closeIdleConnections } = Object(closer)
    // An Express app is a function too, but calling it closes nothing.
    const isFunction = typeof closer === 'function' && listen === undefined
    const isValid = isFunction || closer instanceof Server || closeIdleConnections !== undefined
    const rule =
      "a server of Node's, as from createServer(app), or a function such as () => app.close()"
    requireRule(`stopOnSignal.close[${i}]`, closer, isValid, rule)
    return closer
  })
}
