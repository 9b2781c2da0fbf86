/**
 * Keeps the seeds that have failed. The next commit draws other seeds, and any change of the code
 * may give a seed another run. So only a scenario settles a failure; a later pass of its seed does not.
 */
import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Outcome, Thrown } from '../run-seed.ts'

export interface FailedSeed {
  readonly seed: number
  readonly commit: string
  readonly failure: string
  /** The file of the scenario or test that reproduces the failure, from the repository's root. */
  readonly keptIn?: string
  /** Its name or title. */
  readonly keptAs?: string
}

const root = join(import.meta.dirname, '../../../..')
export const failedSeedsFile = 'packages/simulator/failed-seeds.json'

/** Keeps the seed if it has failed, and returns what to do about it. */
export function keepIfFailed(report: Outcome | Thrown): string | undefined {
  const failure = failureOf(report)
  if (failure === undefined) return undefined
  const git = spawnSync('git', ['rev-parse', 'HEAD'], { cwd: root, encoding: 'utf8' })
  const commit = git.status === 0 ? git.stdout.trim() : 'unknown'
  const failed = { seed: report.seed, commit, failure }
  // A seed is run again and again while its bug is being fixed.
  if (!unsettled().some(({ seed }) => seed === failed.seed)) keep(failed)
  return adviceOn(failed)
}

function failureOf(report: Outcome | Thrown): string | undefined {
  if ('thrown' in report) return report.thrown
  return report.broken && `${report.broken.invariant}: ${report.broken.text}`
}

export function keep(failed: FailedSeed, repository: string = root): void {
  const kept = entriesOf(repository)
  if (kept.some(({ seed, commit }) => seed === failed.seed && commit === failed.commit)) return
  writeFileSync(
    join(repository, failedSeedsFile),
    `${JSON.stringify([...kept, failed], undefined, 2)}\n`,
  )
}

/** The failures that name no existing scenario or test. */
export function unsettled(repository: string = root): FailedSeed[] {
  return entriesOf(repository).filter(({ keptIn, keptAs }) => {
    if (!keptIn || !keptAs) return true
    const file = join(repository, keptIn)
    return !existsSync(file) || !readFileSync(file, 'utf8').includes(keptAs)
  })
}

export function adviceOn({ seed, commit, failure }: FailedSeed): string {
  return (
    `Seed ${seed} failed on commit ${commit}: ${failure}\n` +
    `Run \`npm run sim -- --seed ${seed}\` on that commit, write a scenario, and fix the cause. ` +
    `Then give its entry in ${failedSeedsFile} the scenario's file as "keptIn" and its name as "keptAs".`
  )
}

function entriesOf(repository: string): FailedSeed[] {
  return JSON.parse(readFileSync(join(repository, failedSeedsFile), 'utf8'))
}
