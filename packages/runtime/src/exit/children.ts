/** Finds the child processes of all threads in Linux's /proc. A thread ends with the process, but they do not. */
import { readdirSync, readFileSync, readlinkSync } from 'node:fs'

const read = (path: string): string => readFileSync(`/proc/${path}`, 'utf8')

/** @throws if the system does not list children, or if a thread or child vanishes meanwhile. */
export function hasChildInProc(): boolean {
  const mainThread = readlinkSync('/proc/self')
  return readdirSync('/proc/self/task').some((thread) => {
    const children = read(`self/task/${thread}/children`).match(/\d+/g) ?? []
    return children.some((pid) => !isZombie(pid) && (thread === mainThread || !isCompiler(pid)))
  })
}

/** The first process of a container inherits orphans, and Node never reaps them. */
function isZombie(pid: string): boolean {
  return /^State:\s+Z/m.test(read(`${pid}/status`))
}

/** Whether the process is the esbuild that a loader such as tsx keeps in a thread. */
function isCompiler(pid: string): boolean {
  return /^[^\0]*esbuild\0--service=/.test(read(`${pid}/cmdline`))
}
