/**
 * Finds a launcher that keeps this process from draining. A container's runtime signals only process 1,
 * and the kernel kills all others when that one ends. So each launcher must pass SIGTERM on, and wait.
 * A signal to the whole group does not help: it ends the shell, and so each launcher above it.
 */
import { readFileSync, statSync } from 'node:fs'
import { pm2KillTimeoutMs } from '@quorate/runtime'
import {
  commandOf,
  fieldOf,
  isInit,
  isShell,
  type ProcessEntry,
  scriptRunnerOf,
} from '../env/ancestors.ts'
import type { Finding } from './table.ts'

/** The bit of SIGTERM in a set of signals. */
const sigterm = 1n << 14n

/** A script that names the signal, or loads another script, may have a trap for it. */
const mayTrap = /\b(SIG)?TERM\b|\btrap\b.*(\b15\b|\$\S*\s*(;|$))|(^|[\s;])(source|\.)\s/im

/** The parent comes first. `drainMs` is 0 without `stopOnSignal`. */
export function judgeAncestors(
  ancestors: readonly ProcessEntry[],
  env: NodeJS.ProcessEnv,
  drainMs: number,
): Finding[] {
  const chain = ancestors.at(-1)?.pid === 1 ? ancestors : []
  // The first launcher that is not known to pass the signal on decides. An unknown one may do anything.
  const first = chain.findLast((one, i) => !passesAndWaits(one, chain[i - 1], env))
  const culprit = first && culpritOf(first)
  if (first && culprit) {
    const runner = chain
      .slice(chain.indexOf(first) + 1)
      .map(scriptRunnerOf)
      .find(Boolean)
    const fact = `the container starts Node through ${runner ? `${runner} and ` : ''}${culprit}`
    return [{ name: 'swallowed-sigterm', fact }]
  }
  const killMs = pm2KillTimeoutMs(env)
  if (killMs === undefined || killMs >= drainMs) return []
  const fact = `pm2's kill_timeout of ${killMs} ms is below drainMs (${drainMs})`
  const isLauncher = /\bpm2-(runtime|docker)\b/.test(first?.cmdline ?? '')
  return [{ name: isLauncher ? 'swallowed-sigterm' : 'short-grace-period', fact }]
}

function passesAndWaits(
  ancestor: ProcessEntry,
  child: ProcessEntry | undefined,
  env: NodeJS.ProcessEnv,
): boolean {
  const runner = scriptRunnerOf(ancestor)
  if (runner === 'yarn') return !env.npm_config_user_agent?.startsWith('yarn/1.')
  // A later pnpm gives its script a group of processes, and waits for all of them, not only its child.
  if (runner === 'pnpm') return !child || fieldOf(child.status, 'NSpgid') !== `${child.pid}`
  return runner === 'npm' || isInit(commandOf(ancestor).name)
}

function culpritOf(ancestor: ProcessEntry): string | undefined {
  const runner = scriptRunnerOf(ancestor)
  if (runner === 'yarn') return 'Yarn 1'
  if (runner === 'node --run') return runner
  // An interactive shell ignores the signal. A sandbox may not show these sets.
  const hasSigterm = (set: string) =>
    (BigInt(`0x${fieldOf(ancestor.status, set) ?? 'ffff'}`) & sigterm) !== 0n
  if (!isShell(commandOf(ancestor).name) || hasSigterm('SigIgn')) return undefined
  // bash also catches the signal for a trap on EXIT, and then ends.
  if (hasSigterm('SigCgt') && mayTrap.test(bashScriptOf(ancestor) ?? 'TERM')) return undefined
  return 'a shell'
}

/** bash keeps its script open as descriptor 255. */
function bashScriptOf(shell: ProcessEntry): string | undefined {
  const { name, words } = commandOf(shell)
  if (name !== 'bash') return undefined
  if (words.some((word) => /^-\w*c/.test(word))) return words.join('\n')
  try {
    const path = `/proc/${shell.pid}/fd/255`
    return statSync(path).isFile() ? readFileSync(path, 'utf8') : undefined
  } catch {
    return undefined
  }
}
