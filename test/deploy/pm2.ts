/** A pm2 daemon of the test's own, which contacts no other machine. */
import { execFile } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'

const program = fileURLToPath(import.meta.resolve('pm2/bin/pm2'))

export class Pm2 {
  readonly home = mkdtempSync(join(tmpdir(), 'quorate-pm2-'))
  /** No other variable is inherited, so no key can link the daemon to pm2's monitoring service. */
  readonly #env = {
    PATH: process.env.PATH,
    // These two make the application import the built package.
    NODE_OPTIONS: process.env.NODE_OPTIONS,
    QUORATE_TEST_CACHE: process.env.QUORATE_TEST_CACHE,
    HOME: this.home,
    PM2_HOME: this.home,
    // These turn off the update check on first use, the daily one, and the monitoring agent.
    PM2_DISCRETE_MODE: 'true',
    PM2_DISABLE_VERSION_CHECK: 'true',
    PM2_NO_INTERACTION: 'true',
  }

  async run(words: readonly string[], env: NodeJS.ProcessEnv = {}): Promise<void> {
    const options = { env: { ...this.#env, ...env }, cwd: this.home }
    await promisify(execFile)(process.execPath, [program, ...words], options)
  }

  /** Starts an application, given as in an ecosystem file. */
  async start(app: object): Promise<void> {
    const file = join(this.home, 'ecosystem.json')
    writeFileSync(file, JSON.stringify({ apps: [app] }))
    await this.run(['start', file])
  }

  /** Kills the daemon and its applications, which share a process group, and removes their files. */
  remove(): void {
    const pidFile = join(this.home, 'pm2.pid')
    try {
      if (existsSync(pidFile)) process.kill(-Number(readFileSync(pidFile, 'utf8')), 'SIGKILL')
    } finally {
      rmSync(this.home, { recursive: true, force: true, maxRetries: 10 })
    }
  }
}
