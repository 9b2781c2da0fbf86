/** Describes this machine, and reads what its processes use from Linux's /proc. */
import { readdirSync, readFileSync } from 'node:fs'
import { availableParallelism, cpus } from 'node:os'

export const hardware = { cpu: cpus()[0]?.model.trim(), cores: availableParallelism() }

/** The line under the title of a report. */
export const machine = `${hardware.cpu}, ${hardware.cores} cores, Node ${process.version}`

/** Clock ticks per second, the unit in which /proc reports CPU time. */
const ticksPerSecond = 100

/** The CPU time that these processes have used so far. */
export function cpuSeconds(processes: Iterable<{ readonly pid?: number | undefined }>): number {
  let ticks = 0
  for (const { pid } of processes) {
    const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1]?.split(' ') ?? []
    ticks += Number(fields[11]) + Number(fields[12])
  }
  return ticks / ticksPerSecond
}

/** The CPU time of a process's running threads. Unlike `cpuSeconds`, it is not rounded to ticks. */
export function threadsCpuMs(pid: number | undefined): number {
  let nanoseconds = 0
  for (const thread of readdirSync(`/proc/${pid}/task`)) {
    nanoseconds += Number(
      readFileSync(`/proc/${pid}/task/${thread}/schedstat`, 'utf8').split(' ')[0],
    )
  }
  return nanoseconds / 1e6
}

/** The part of the resident memory that no file backs, so that no other process can share it. */
export function privateBytes(pid: number | undefined): number {
  return statusBytes(pid, 'RssAnon')
}

/** The resident memory in bytes, private and shared, as the kernel counts it. */
export function residentBytes(pid: number | undefined): number {
  return statusBytes(pid, 'VmRSS')
}

function statusBytes(pid: number | undefined, field: string): number {
  const status = readFileSync(`/proc/${pid}/status`, 'utf8')
  return Number(new RegExp(`${field}:\\s+(\\d+) kB`).exec(status)?.[1]) * 1_024
}
