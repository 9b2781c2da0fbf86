/** What the runner prints when a job ends, and about the longest jobs. */
import type { Times } from './last-runs.ts'
import type { Outcome } from './run-job.ts'

/**
 * One line with the job's counts and times. The job's whole output follows if it has failed, or with
 * `isVerbose`. Otherwise only the lines follow that a test has started with `note: `.
 */
export function reportOf(name: string, outcome: Outcome, isVerbose: boolean): string {
  const { output, results } = outcome
  const { passed, failed, skipped, leftOut } = results
  const warnings = output.match(/^\(node:\d+\) .*Warning: /gm)?.length ?? 0
  const facts = [
    `${passed} ok`,
    failed > 0 && `${failed} FAILED`,
    skipped > 0 && `${skipped} skipped`,
    leftOut > 0 && `${leftOut} left out`,
    warnings > 0 && `${warnings} ${warnings === 1 ? 'warning' : 'warnings'}`,
    describeTimes(outcome),
  ]
  const line = `${name}: ${facts.filter(Boolean).join(', ')}`
  if (isVerbose || failed > 0) return `${line}\n${output.trimEnd()}\n`
  return [line, ...(output.match(/^note: .*/gm) ?? [])].join('\n')
}

/** The ten jobs with the longest wall time. A run of ten jobs or fewer gets no such list. */
export function longestOf(times: ReadonlyMap<{ readonly name: string }, Times>): string[] {
  if (times.size <= 10) return []
  const longest = [...times].sort(([, a], [, b]) => b.wallSeconds - a.wallSeconds).slice(0, 10)
  return [
    'The longest jobs:',
    ...longest.map(([{ name }, one]) => `  ${describeTimes(one)}: ${name}`),
  ]
}

function describeTimes({ wallSeconds, processorSeconds }: Times): string {
  const processor = processorSeconds === undefined ? '' : `, ${processorSeconds.toFixed(1)} s CPU`
  return `${wallSeconds.toFixed(1)} s${processor}`
}
