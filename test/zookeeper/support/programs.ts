/** Runs ZooKeeper's clients and servers, and other programs. */
import { type ChildProcess, type SpawnOptions, spawn } from 'node:child_process'
import { once } from 'node:events'
import { type AddressInfo, createServer } from 'node:net'
import { createInterface } from 'node:readline'
import { trackProcess } from '@quorate/test-support/leftovers'
import { until } from '@quorate/test-support/until'

export class Program {
  /** Standard output and standard error, line by line. */
  readonly lines: string[] = []
  readonly child: ChildProcess
  readonly exitCode: Promise<number | null>

  constructor(
    file: string,
    args: readonly string[],
    env: Record<string, string> = {},
    options: Pick<SpawnOptions, 'cwd' | 'uid' | 'gid'> = {},
  ) {
    this.child = trackProcess(spawn(file, args, { ...options, env: { ...process.env, ...env } }))
    this.exitCode = once(this.child, 'close').then(([code]) => code as number | null)
    for (const input of [this.child.stdout, this.child.stderr]) {
      if (input) createInterface({ input }).on('line', (line) => this.lines.push(line))
    }
  }

  get output(): string {
    return this.lines.join('\n')
  }

  /** Waits for a matching line, ignoring the first `from` lines. */
  async line(pattern: RegExp, from = 0): Promise<string> {
    const find = () => this.lines.slice(from).find((line) => pattern.test(line))
    return await until(`a line like ${pattern}`, find, 90_000).catch((error: Error) => {
      throw new Error(`${error.message}; the last lines were:\n${this.lines.slice(-20).join('\n')}`)
    })
  }

  async kill(): Promise<void> {
    this.child.kill('SIGKILL')
    await this.exitCode
  }
}

export function python(args: readonly string[], env: Record<string, string> = {}): Program {
  const clean = { PYTHONDONTWRITEBYTECODE: '1', PYTEST_DISABLE_PLUGIN_AUTOLOAD: '1' }
  return new Program('/usr/bin/python3', ['-s', ...args], { ...clean, ...env })
}

/** Runs the tests that Debian ships in a Python package, and returns pytest's report. */
export async function pytest(tests: string, args: readonly string[], env = {}): Promise<string> {
  const plugins = ['-p', 'pytest_timeout', '-p', 'no:cacheprovider', '--timeout', '90']
  const report = ['-q', '-rfE', '--tb', 'short', '--disable-warnings']
  const run = python(
    ['-m', 'pytest', '--pyargs', tests, '-c', '/dev/null', ...plugins, ...report, ...args],
    env,
  )
  await run.exitCode
  return run.output
}

/** A jar is a path, or the name of one of Debian's. The flags keep a short-lived JVM from spending its time on compiling. */
export function java(jars: readonly string[], args: readonly string[]): Program {
  const logger = jars.some((jar) => jar.includes('/slf4j-')) ? [] : ['slf4j-api', 'slf4j-nop']
  const classes = [...jars, ...logger].map((name) =>
    name.startsWith('/') ? name : `/usr/share/java/${name}.jar`,
  )
  const flags = ['-Xmx256m', '-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', '-XX:-UsePerfData']
  return new Program('/usr/bin/java', [...flags, '-cp', classes.join(':'), ...args])
}

export async function freePorts(count: number): Promise<number[]> {
  const servers = Array.from({ length: count }, () => createServer().listen(0, '127.0.0.1'))
  await Promise.all(servers.map((server) => once(server, 'listening')))
  const ports = servers.map((server) => (server.address() as AddressInfo).port)
  await Promise.all(servers.map((server) => once(server.close(), 'close')))
  return ports
}
