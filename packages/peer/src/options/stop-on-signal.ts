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
  const fields = ['drainMs', 'delayExit', 'close', 'afterDrain', 'leaveOn']
  requireFields('stopOnSignal', option, fields, `true or false, or { ${fields.join(', ')} }`)
  const { drainMs, delayExit, close, afterDrain, leaveOn } = option
  checkDrainMs('stopOnSignal.drainMs', drainMs)
  if (delayExit !== undefined) requireBoolean('stopOnSignal.delayExit', delayExit)
  const isSignal = leaveOn === undefined || leaveSignals.includes(leaveOn)
  requireRule('stopOnSignal.leaveOn', leaveOn, isSignal, `one of ${leaveSignals.join(', ')}`)
  return {
    drainMs,
    ...(delayExit !== undefined && { delayExit }),
    ...(close !== undefined && { close: checkedClosers(close) }),
    ...(afterDrain !== undefined && { afterDrain: checkedFunctions(afterDrain) }),
    ...(leaveOn !== undefined && { leaveOn }),
  }
}

function checkedClosers(close: readonly Closer[]): Closer[] {
  requireRule('stopOnSignal.close', close, Array.isArray(close), 'an array, such as [server]')
  return Array.from(close, (closer, i) => {
    const isServer = closer instanceof Server || Object(closer).closeIdleConnections !== undefined
    const rule = "a server of Node's, such as app.server or createServer(app), or a function"
    requireRule(`stopOnSignal.close[${i}]`, closer, isServer || isPlainFunction(closer), rule)
    return closer
  })
}

function checkedFunctions(list: readonly (() => unknown)[]): (() => unknown)[] {
  const option = 'stopOnSignal.afterDrain'
  requireRule(option, list, Array.isArray(list), 'an array, such as [() => app.close()]')
  return Array.from(list, (fn, i) => {
    const rule = 'a function such as () => app.close(); servers belong in stopOnSignal.close'
    requireRule(`${option}[${i}]`, fn, isPlainFunction(fn), rule)
    return fn
  })
}

/** An Express app is a function too, but calling it closes nothing. */
function isPlainFunction(value: unknown): boolean {
  return typeof value === 'function' && !('listen' in value)
}
