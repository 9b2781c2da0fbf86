/** The processes and files of a system such as Kafka, for one suite. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { hostname, tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { jarsOrSkip } from './jars.ts'
import { java, type Program } from './programs.ts'

const logging = {
  'log4j.rootLogger': 'INFO,console',
  'log4j.appender.console': 'org.apache.log4j.ConsoleAppender',
  'log4j.appender.console.target': 'System.err',
  'log4j.appender.console.layout': 'org.apache.log4j.PatternLayout',
  'log4j.appender.console.layout.ConversionPattern': '%d %p %c{1} %m%n',
}

export class JavaSystem {
  directory = ''
  #jars: string[] = []
  readonly #programs = new Map<string, Program>()

  /** Stops after the tests of the enclosing `describe`. A failure prints the end of each log. */
  static forSuite(name: 'hadoop' | 'kafka'): JavaSystem {
    const system = new JavaSystem()
    before(function () {
      system.#jars = jarsOrSkip(this, name)
      system.directory = mkdtempSync(join(tmpdir(), `quorate-${name}-`))
      system.saveProperties('log4j.properties', logging)
      // Both systems look up the machine's name. With this file, Java asks no name server.
      system.save('hosts', `127.0.0.1 localhost ${hostname()}\n`)
    })
    after(async function () {
      const states = this.test?.parent?.tests.map(({ state }) => state) ?? []
      if (states.includes('failed') || !states.includes('passed')) system.#printLogs()
      await system.kill(...system.#programs.keys())
      if (system.directory !== '') rmSync(system.directory, { recursive: true, force: true })
    })
    return system
  }

  /** Writes a file into the directory, which is on the class path. Returns the file's path. */
  save(name: string, text: string): string {
    const file = join(this.directory, name)
    mkdirSync(dirname(file), { recursive: true })
    writeFileSync(file, text)
    return file
  }

  saveProperties(name: string, settings: object): string {
    const lines = Object.entries(settings).map(([key, value]) => `${key}=${value}\n`)
    return this.save(name, lines.join(''))
  }

  start(name: string, args: readonly string[]): Program {
    const flags = [
      '--add-opens=java.base/java.lang=ALL-UNNAMED',
      '-Djava.net.preferIPv4Stack=true',
      `-Djava.io.tmpdir=${this.directory}`,
      `-Djdk.net.hosts.file=${join(this.directory, 'hosts')}`,
    ]
    const program = java([this.directory, ...this.#jars], [...flags, ...args])
    this.#programs.set(name, program)
    return program
  }

  async kill(...names: string[]): Promise<void> {
    await Promise.all(names.map((name) => (this.#programs.get(name) as Program).kill()))
  }

  #printLogs(): void {
    for (const [name, { lines }] of this.#programs) {
      const last = lines.filter((line) => !line.startsWith('\tat ')).slice(-25)
      console.log(`The last lines of ${name}:\n${last.join('\n')}\n`)
    }
  }
}
