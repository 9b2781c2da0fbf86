/** Measures this process. A stall is processor time, so other programs on the machine do not count. */
import { Session } from 'node:inspector/promises'
import type { Profile } from '../compare/report/layers.ts'

export interface Reading {
  /** Of all threads. */
  readonly cpuMs: number
  /** The longest that the main thread has worked between two ticks of a timer. */
  readonly stallMs: number
  readonly profile?: Profile
}

const tickMs = 5

const msOf = ({ user, system }: NodeJS.CpuUsage) => (user + system) / 1_000

/** Resolves with the function that ends the measurement. */
export async function startMeter(isProfiled = false): Promise<() => Promise<Reading>> {
  const profiler = isProfiled ? new Session() : undefined
  profiler?.connect()
  await profiler?.post('Profiler.enable')
  await profiler?.post('Profiler.start')
  const began = process.cpuUsage()
  let [lastMs, stallMs] = [msOf(process.threadCpuUsage()), 0]
  const tick = () => {
    const nowMs = msOf(process.threadCpuUsage())
    stallMs = Math.max(stallMs, nowMs - lastMs)
    lastMs = nowMs
  }
  const timer = setInterval(tick, tickMs)
  return async () => {
    tick()
    clearInterval(timer)
    const cpuMs = msOf(process.cpuUsage(began))
    const stopped = await profiler?.post('Profiler.stop')
    profiler?.disconnect()
    return { cpuMs, stallMs, profile: stopped?.profile as Profile }
  }
}
