/**
 * Finds a shell that keeps SIGTERM from this process. A container's runtime signals only process 1.
 * npm and a plain tini pass the signal to their own child, and a shell without a trap to none.
 */
import { commandOf, fieldOf, isShell, type ProcessEntry } from '../env/ancestors.ts'
import type { Finding } from './table.ts'

/** The bit of SIGTERM in a set of signals. */
const sigterm = 1n << 14n

/** The parent comes first. */
export function judgeAncestors(
  ancestors: readonly ProcessEntry[],
  env: NodeJS.ProcessEnv,
): Finding[] {
  const kinds = ancestors.map((one) => kindOf(one, env))
  // Any other program, and a shell's trap, may signal the whole group of processes.
  const isCertain = ancestors.at(-1)?.pid === 1 && !kinds.includes('other')
  if (!isCertain || !kinds.includes('shell')) return []
  const fact = `the container starts Node through ${kinds.includes('npm') ? "npm's" : 'a'} shell`
  return [{ name: 'swallowed-sigterm', fact }]
}

function kindOf(ancestor: ProcessEntry, env: NodeJS.ProcessEnv) {
  const { name, words } = commandOf(ancestor)
  if (name === 'npm') return 'npm'
  if (/^(tini(-static)?|docker-init)$/.test(name)) {
    const hasFlag = words.some((word) => /^-\w*g/.test(word))
    return hasFlag || env.TINI_KILL_PROCESS_GROUP !== undefined ? 'other' : 'init'
  }
  // An interactive shell ignores the signal. A sandbox may not show these sets.
  const lacksSigterm = (set: string) =>
    (BigInt(`0x${fieldOf(ancestor.status, set) ?? 'ffff'}`) & sigterm) === 0n
  return isShell(name) && lacksSigterm('SigCgt') && lacksSigterm('SigIgn') ? 'shell' : 'other'
}
