/**
 * Lets a process take over the directory and port of the process that it replaces.
 *
 * In cluster mode, `pm2 reload` starts the new process first. It stops the old one when the new one
 * listens or sends `ready`, or else after `listen_timeout`, and kills it `kill_timeout` later
 * (lib/God/Reload.js). The new process therefore waits that long for what is in use. The locks still
 * decide who has the directory, so two peers never share it.
 */
import { QuorateError } from '@quorate/kernel'
import { isInUse } from './net/bind-error.ts'
import { delay, performanceNow } from './time/real-time.ts'

/** The defaults in pm2's constants.js. */
const defaultListenTimeoutMs = 3_000
const defaultKillTimeoutMs = 1_600

/** Allows for a busy machine, on which pm2's timers and the old process's exit are late. */
const marginMs = 3_000

/** A voter is missing from its cluster between the old process's exit and the next attempt. */
const retryMs = 25

/** A peer that checks whether a port's process has ended binds that port for a moment. */
export const minBindWaitMs = 250

/**
 * How long the replaced process may still run. Zero unless pm2 has restarted this process in cluster
 * mode. pm2 copies a process's settings into its environment (lib/ProcessContainer.js).
 */
export function takeoverMs(env: NodeJS.ProcessEnv): number {
  const isReplacement = env.exec_mode === 'cluster_mode' && Number(env.restart_time) > 0
  const killMs = pm2KillTimeoutMs(env)
  if (killMs === undefined || !isReplacement) return 0
  const listenMs = firstDuration(env.listen_timeout, env.PM2_GRACEFUL_LISTEN_TIMEOUT)
  return (listenMs ?? defaultListenTimeoutMs) + killMs + marginMs
}

/** The time from pm2's signal to SIGKILL, if pm2 runs this process. */
export function pm2KillTimeoutMs(env: NodeJS.ProcessEnv): number | undefined {
  if (env.pm_id === undefined) return undefined
  return firstDuration(env.kill_timeout, env.PM2_KILL_TIMEOUT) ?? defaultKillTimeoutMs
}

/**
 * Calls `open` again while it finds its directory or port in use, for up to `limitMs`. It must leave
 * nothing open when it fails. Rejects with its last error.
 */
export async function takeOver<T>(open: () => Promise<T>, limitMs: number): Promise<T> {
  const end = performanceNow() + limitMs
  for (;;) {
    try {
      return await open()
    } catch (error) {
      if (!isHeldElsewhere(error) || performanceNow() >= end) throw error
    }
    await delay(retryMs)
  }
}

function isHeldElsewhere(error: unknown): boolean {
  return isInUse(error) || (error instanceof QuorateError && error.data.problem === 'in-use')
}

function firstDuration(...texts: readonly (string | undefined)[]): number | undefined {
  return texts.map(Number).find((ms) => Number.isFinite(ms) && ms > 0)
}
