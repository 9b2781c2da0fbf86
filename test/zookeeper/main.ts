/**
 * `npm run test:zookeeper [-- NAME…]`: runs ZooKeeper's own clients against three peers. The judges
 * mostly wait, so they run side by side, each with its own cluster on loopback.
 */
import { execFile, spawnSync } from 'node:child_process'
import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { command } from '@quorate/tools/command'
import { Results } from '@quorate/tools/results.js'

const hasModule = (name: string) => () =>
  spawnSync('/usr/bin/python3', ['-s', '-c', `import ${name}`]).status === 0
const hasFile = (path: string) => () => existsSync(path)

/** Debian's packages, and how to tell that each is installed. */
const packages = {
  'python3-kazoo': hasModule('kazoo.tests'),
  'python3-pytest': hasModule('pytest'),
  'python3-pytest-timeout': hasModule('pytest_timeout'),
  'python3-mock': hasModule('mock'),
  'python3-objgraph': hasModule('objgraph'),
  'python3-tooz': hasModule('tooz.tests'),
  'python3-testtools': hasModule('testtools'),
  'python3-fixtures': hasModule('fixtures'),
  zookeeper: hasFile('/usr/share/zookeeper/bin/zkCli.sh'),
  'libcurator-recipes-java': hasFile('/usr/share/java/curator-recipes.jar'),
  'libnetty-java': hasFile('/usr/share/java/netty-handler.jar'),
  'libsnappy-java': hasFile('/usr/share/java/snappy-java.jar'),
  openssl: hasFile('/usr/bin/openssl'),
  patroni: hasFile('/usr/bin/patroni'),
  postgresql: hasFile('/usr/lib/postgresql'),
  'clickhouse-server': hasFile('/usr/sbin/clickhouse-server'),
  'default-jdk-headless': hasFile('/usr/bin/javac'),
}

/** Each lane runs at most one Java server or client at a time, so that two cores suffice. */
const lanes = [
  ['kazoo', 'files', 'import'],
  ['tooz', 'clients', 'access'],
  ['comparison', 'curator', 'moving'],
]
const judges = lanes.flat()

const reporter = fileURLToPath(import.meta.resolve('@quorate/tools/counting-reporter.js'))
const results = new Results()

const wanted = process.argv.length > 2 ? process.argv.slice(2) : judges
const unknown = wanted.find((name) => !judges.includes(name))
const missing = Object.entries(packages).filter(([, isInstalled]) => !isInstalled())
if (unknown !== undefined) {
  console.error(`There is no judge ${unknown}; the judges are ${judges.join(', ')}.`)
  process.exitCode = 2
} else if (missing.length > 0) {
  const names = missing.map(([name]) => name).join(' ')
  console.error(`The judges need Debian packages. Install them with:\n\n  apt-get install ${names}`)
  process.exitCode = 2
} else {
  const directory = mkdtempSync(join(tmpdir(), 'quorate-judges-'))
  try {
    await Promise.all(
      lanes.map(async (lane) => {
        for (const name of lane) if (wanted.includes(name)) await run(name, join(directory, name))
      }),
    )
  } finally {
    rmSync(directory, { recursive: true, force: true })
  }
  results.finish()
}

function run(judge: string, resultsFile: string): Promise<void> {
  const file = fileURLToPath(new URL(`${judge}.judge.ts`, import.meta.url))
  const [program, args] = command('mocha', [file, '--reporter', reporter])
  const env = { ...process.env, TEST_COUNTS: resultsFile }
  return new Promise((resolve) => {
    execFile(program, args, { maxBuffer: 2 ** 26, env }, (error, stdout, stderr) => {
      console.log(stdout + stderr)
      results.addRun(
        `the judge ${judge}`,
        resultsFile,
        error === null ? 0 : (error.signal ?? error.code ?? 1),
      )
      resolve()
    })
  })
}
