/** The source of the watchdog process, and its messages. Its standard streams belong to the command. */

export interface Launch {
  readonly file: string
  readonly args: readonly string[]
  readonly env: NodeJS.ProcessEnv
}

/** A deadline is in milliseconds of `process.hrtime`, which is the same clock in all processes. */
export type Order =
  | ({ type: 'start'; deadline: number; stdio: readonly (number | 'ignore')[] } & Launch)
  | { type: 'renew'; deadline: number; group: number }
  | { type: 'ask-signals' }

/** Signals that reach the watchdog and its parent within this time were sent to all processes. */
export const sameSignalMs = 2_000

/**
 * Kills the group at the last deadline, or when the channel closes. The timer defers to
 * `setImmediate`, so that orders which arrived while the watchdog itself was stalled are read first.
 * It also checks its parent, because Deno emits no `disconnect` if the parent left a message unread.
 * It sends events as `[name, ...values]`. `detached` is the only way to get a process group.
 *
 * It survives the signals that are sent to a whole service, and reports them.
 * Its title keeps `pkill node` from signalling it, which would look like a signal to all processes.
 */
export const watchdogProgram = `
  process.title = 'lock-watchdog'
  const parent = process.ppid
  let group, deadline = Infinity, timer
  const now = () => Number(process.hrtime.bigint() / 1000000n)
  const send = (...event) => process.send(event)
  const got = new Map()
  for (const name of ['SIGTERM', 'SIGINT', 'SIGHUP', 'SIGQUIT', 'SIGUSR1', 'SIGUSR2']) {
    process.on(name, () => {
      got.set(name, now())
      send('signal', name)
    })
  }
  const answer = () => {
    send('signals', [...got.keys()].filter((name) => now() - got.get(name) < ${sameSignalMs}))
    got.clear()
  }
  const kill = () => {
    try {
      if (group) process.kill(process.platform === 'win32' ? group : -group, 'SIGKILL')
    } finally {
      process.exit()
    }
  }
  const check = () => {
    clearTimeout(timer)
    if (now() >= deadline || process.ppid !== parent) kill()
    timer = setTimeout(() => setImmediate(check), Math.min(deadline - now(), 10))
  }
  const start = ({ file, args, env, stdio }) => {
    const fail = ({ code, message }) => send('started', undefined, { code, message })
    check()
    try {
      const child = require('node:child_process').spawn(file, args, { env, stdio, detached: true })
      child.on('error', fail).on('exit', (code, signal) => send('exit', code, signal))
      group = child.pid
      if (group) send('started', group)
    } catch (error) {
      fail(error)
    }
  }
  process.on('disconnect', kill)
  process.on('uncaughtException', kill)
  process.on('message', (order) => {
    if (order.type === 'ask-signals') return setImmediate(answer)
    deadline = order.deadline
    if (order.type === 'start') return start(order)
    group = order.group
    setImmediate(check)
  })
  send('ready')
`
