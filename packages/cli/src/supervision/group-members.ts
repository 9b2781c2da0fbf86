/** Reads the processes of a group, and how they treat signals, from Linux's `/proc`. */
import { readdirSync, readFileSync } from 'node:fs'
import { constants } from 'node:os'

export interface GroupMember {
  readonly pid: number
  readonly handles: (signal: NodeJS.Signals) => boolean
  readonly ignores: (signal: NodeJS.Signals) => boolean
}

/** Omits processes that have ended but are not reaped yet. Undefined if the system cannot tell. */
export function groupMembers(group: number): GroupMember[] | undefined {
  return processIds()?.flatMap((pid) => {
    const stat = statOf(pid)
    // proc_pid_stat(5) numbers the fields from 1, and `stat` begins with the third.
    const field = (number: number) => stat?.[number - 3]
    const hasEnded = field(3) === 'Z' && field(20) === '1'
    if (Number(field(5)) !== group || hasEnded) return []
    const inMask = (number: number) => (signal: NodeJS.Signals) =>
      ((BigInt(field(number) ?? 0) >> BigInt(constants.signals[signal] - 1)) & 1n) === 1n
    return { pid: Number(pid), ignores: inMask(33), handles: inMask(34) }
  })
}

/** The groups of the processes that started with this `NAME=value`; none if the system cannot tell. */
export function groupsWith(variable: string): number[] {
  const marked = processIds()?.filter((pid) => read(pid, 'environ')?.split('\0').includes(variable))
  return (marked ?? []).map((pid) => Number(statOf(pid)?.[2])).filter((group) => group > 1)
}

function processIds(): string[] | undefined {
  if (process.platform !== 'linux' || statOf('self') === undefined) return undefined
  return readdirSync('/proc').filter((name) => /^\d+$/.test(name))
}

/** Returns the fields after the program's name, which may contain spaces and parentheses. */
function statOf(pid: string): string[] | undefined {
  const text = read(pid, 'stat')
  return text?.slice(text.lastIndexOf(')') + 2).split(' ')
}

function read(pid: string, file: string): string | undefined {
  try {
    return readFileSync(`/proc/${pid}/${file}`, 'latin1')
  } catch {
    return undefined
  }
}
