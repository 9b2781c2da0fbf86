/** Writes a diagnosis for people. */
import { type Warning, warningLines } from '../stuck-queues.ts'
import { counted } from '../terminal/text.ts'
import { type CheckName, checkNames, type Diagnosis } from './diagnosis.ts'

const labels = { ok: 'ok', problem: 'PROBLEM', unknown: 'unknown', skipped: 'skipped' } as const

export function linesOf(diagnosis: Diagnosis, warnings: readonly Warning[]): string[] {
  const { checks, problems, unchecked } = diagnosis
  const statusRows = Object.entries(labels).flatMap(([status, label]) => {
    const names: CheckName[] = checkNames.filter((name) => checks[name] === status)
    return names.length === 0 ? [] : [`${label.padEnd(7)}  ${names.join(', ')}`]
  })
  return [
    ...statusRows,
    ...problems.flatMap(({ check, problem, remedy }) => [
      '',
      `${check}: ${problem}.`,
      `  Fix: ${remedy}.`,
    ]),
    ...unchecked.flatMap(({ checks, reason }) => [
      '',
      `Not checked (${checks.join(', ')}): ${reason}.`,
    ]),
    ...warningLines(warnings),
    '',
    summaryOf(diagnosis, warnings.length),
  ]
}

function summaryOf({ problems, unchecked }: Diagnosis, warningCount: number): string {
  const found = problems.length === 0 ? 'no problem' : counted(problems.length, 'problem')
  const warned = warningCount > 0 ? ` and ${counted(warningCount, 'warning')}` : ''
  return `Found ${found}${warned}${unchecked.length > 0 ? ', but could not check everything' : ''}.`
}
