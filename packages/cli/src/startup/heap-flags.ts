/**
 * Gives `quorate serve` a smaller heap than V8's default. A library cannot do this, because the flags
 * affect the whole process. docs/explanation/performance.md has their effect.
 */
import { accessSync, constants, fstatSync } from 'node:fs'

/** A young generation of a few megabytes, and a full collection after each 30% of growth. */
const heapFlags = ['--max-semi-space-size=4', '--heap-growing-percent=30']

/** The user's own choice of these settings, or a debugger, whose connection a restart would close. */
const userFlags = /--((max|min)[-_]semi[-_]space[-_]size|heap[-_]growing[-_]percent|inspect)/

/** A path that names a file descriptor, as in `--secret-file /dev/fd/3` or a shell's `<(…)`. */
const descriptorPath = /\/(dev|proc\/[\w-]+)\/fd\/\d/

/** Node marks at least these inherited descriptors, so that a restart closes them. */
const closedDescriptors = Array.from({ length: 13 }, (_, i) => 3 + i)

/**
 * Replaces this process with one that has the flags, and the same id and standard streams. V8 reads
 * the size of the young generation only when it starts, so `v8.setFlagsFromString` comes too late.
 * Returns if the process has such flags already, or cannot be replaced.
 */
export function restartWithHeapFlags(): void {
  const { execPath, execArgv, argv, env } = process
  if (userFlags.test([...execArgv, env.NODE_OPTIONS].join(' '))) return
  if (!isNodeWithExecve() || needsDescriptors()) return
  try {
    // A failed call aborts the process instead of throwing.
    accessSync(execPath, constants.X_OK)
    process.execve?.(execPath, [execPath, ...heapFlags, ...execArgv, ...argv.slice(1)], env)
  } catch {
    // The flags are optional.
  }
}

/** Other runtimes have other flags. Where Node refuses the call, it also prints a warning. */
function isNodeWithExecve(): boolean {
  const { versions, platform, permission } = process
  if (versions.bun !== undefined || versions.deno !== undefined) return false
  return platform !== 'win32' && permission === undefined
}

/**
 * Whether the process uses a descriptor besides the standard streams: the channel of a process
 * manager such as PM2, a secret, or a file that `flock` has locked.
 */
function needsDescriptors(): boolean {
  const { channel, execArgv, argv, env } = process
  const settings = [
    ...execArgv,
    ...argv,
    env.QUORATE_SECRET_FILE ?? '',
    env.QUORATE_SECOND_SECRET_FILE ?? '',
  ]
  if (channel !== undefined || settings.some((it) => descriptorPath.test(it))) return true
  return closedDescriptors.some(isFileOrDirectory)
}

function isFileOrDirectory(descriptor: number): boolean {
  try {
    const stats = fstatSync(descriptor)
    return stats.isFile() || stats.isDirectory()
  } catch {
    return false
  }
}
