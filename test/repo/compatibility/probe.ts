/** Runs the command and the dashboard of a checkout, to find what they offer. */
import { execFile } from 'node:child_process'
import { join } from 'node:path'
import { promisify } from 'node:util'

export interface Probed {
  /** Subcommands, flags and variables: `quorate ls`, `quorate ls --stale`, `quorate $QUORATE_SEEDS`. */
  readonly command: readonly string[]
  /** The method, the path and an action's type: `GET /?view=keys`, `POST / delete`. */
  readonly routes: readonly string[]
}

/** The result has those of `routes` that the dashboard answers. */
export async function probe(checkout: string, routes: readonly string[]): Promise<Probed> {
  const args = [join(import.meta.dirname, 'probe-program.ts'), checkout, JSON.stringify(routes)]
  const { stdout } = await promisify(execFile)(process.execPath, args, { timeout: 170_000 })
  return JSON.parse(stdout)
}
