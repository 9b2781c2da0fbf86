/** Finds the child processes of all threads in Linux's /proc. A thread ends with the process, but they do not. */
import { readdirSync, readFileSync, readlinkSync } from 'node:fs'

const read = (path: string): string => readFileSync(`/proc/${path}`, 'utf8')

/** @throws without a readable /proc. */
export function hasChildInProc(attempts = 3): boolean {
  try {
    return hasListedChild()
  } catch {
    // A logger's thread ends just now, and its children may move to a thread that was already read.
    return attempts > 1 ? hasChildInProc(attempts - 1) : isParentOfAny()
  }
}

/** For a kernel without lists of children. */
function isParentOfAny(): boolean {
  // This throws if `hidepid` hides the processes of other users.
  read('1/status')
  const asParent = `\nPPid:\t${readlinkSync('/proc/self')}\n`
  const pids = readdirSync('/proc').filter((name) => /^\d+$/.test(name))
  return pids.some((pid) => {
    try {
      return read(`${pid}/status`).includes(asParent) && !isZombie(pid)
    } catch (error) {
      return !['ENOENT', 'ESRCH'].includes(`${(error as NodeJS.ErrnoException).code}`)
    }
  })
}

function hasListedChild(): boolean {
  const mainThread = readlinkSync('/proc/self')
  return readdirSync('/proc/self/task').some((thread) => {
    const children = read(`self/task/${thread}/children`).match(/\d+/g) ?? []
    return children.some((pid) => !isZombie(pid) && (thread === mainThread || !isCompiler(pid)))
  })
}

/** The first process of a container inherits orphans, and Node never reaps them. */
function isZombie(pid: string): boolean {
  const status = read(`${pid}/status`)
  // The state is only that of the first thread.
  return /^State:\s+Z/m.test(status) && /^Threads:\s+1$/m.test(status)
}

/** Whether the process is the esbuild that a loader such as tsx keeps in a thread. */
function isCompiler(pid: string): boolean {
  return /^[^\0]*esbuild\0--service=/.test(read(`${pid}/cmdline`))
}
