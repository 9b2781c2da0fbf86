/** The jars of Kafka and Hadoop, from where `.ci/install-programs` puts them. */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { homedir } from 'node:os'
import { join } from 'node:path'

const cache = join(process.env.XDG_CACHE_HOME || join(homedir(), '.cache'), 'quorate/jars')

/** Skips the suite of a `before` hook unless the jars of today's `pom.xml` are installed. */
export function jarsOrSkip(context: Mocha.Context, system: 'hadoop' | 'kafka'): string[] {
  const folder = join(cache, system)
  const installed = join(folder, 'pom.xml')
  const wanted = readFileSync(new URL(`../${system}/pom.xml`, import.meta.url))
  if (!existsSync(installed) || !readFileSync(installed).equals(wanted)) {
    console.log(
      `Skipped, because ${folder} is missing or outdated. Run .ci/install-programs, with Maven.`,
    )
    context.skip()
  }
  const names = readdirSync(folder).filter((name) => name.endsWith('.jar'))
  return names.sort().map((name) => join(folder, name))
}
