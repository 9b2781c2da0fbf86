/** Limits a process's processor time with a cgroup, as a container runtime does. It needs root. */
import type { ChildProcess } from 'node:child_process'
import { existsSync, mkdirSync, rmdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

/** The kernel's default period, which Kubernetes keeps. */
const periodUs = 100_000

const isVersion2 = existsSync('/sys/fs/cgroup/cgroup.controllers')
const root = isVersion2 ? '/sys/fs/cgroup' : '/sys/fs/cgroup/cpu'
const limited = new Set<ChildProcess>()

// A cgroup cannot be removed while it has a process, so this runs before the children are killed.
process.prependOnceListener('exit', () => {
  for (const child of limited) {
    try {
      moveTo(root, child)
      rmdirSync(groupOf(child))
    } catch (error) {
      // An exception here would leave the children running.
      console.error(`Remove ${groupOf(child)} by hand: ${error}`)
    }
  }
})

export function limitProcessor(child: ChildProcess, millicores: number): void {
  const group = groupOf(child)
  mkdirSync(group)
  limited.add(child)
  child.once('exit', () => {
    limited.delete(child)
    rmdirSync(group)
  })
  const quotaUs = (periodUs * millicores) / 1_000
  const quota = join(group, isVersion2 ? 'cpu.max' : 'cpu.cfs_quota_us')
  if (!existsSync(quota))
    throw new Error(`${quota} is missing; enable the cpu controller for the children of ${root}`)
  writeFileSync(quota, String(quotaUs))
  moveTo(group, child)
}

function groupOf({ pid }: ChildProcess): string {
  return join(root, `quorate-bench-${pid}`)
}

function moveTo(group: string, { pid }: ChildProcess): void {
  writeFileSync(join(group, 'cgroup.procs'), String(pid))
}
