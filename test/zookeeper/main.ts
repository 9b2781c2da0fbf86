/**
 * `npm run test:zookeeper [-- NAME…]`: runs ZooKeeper's own clients against three peers. The judges
 * mostly wait, so they run side by side, each with its own cluster on loopback.
 */
import { execFile, spawnSync } from 'node:child_process'
import { existsSync, writeFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { command } from '@quorate/tools/command'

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
  'default-jdk-headless': hasFile('/usr/bin/javac'),
}

const judges = ['kazoo', 'tooz', 'comparison', 'curator', 'clients']

/** The numbers of passed, failed and skipped tests, for the file in TEST_COUNTS. */
const counts = { passing: 0, failing: 0, pending: 0 }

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
  // Each lane runs at most one Java server or client at a time, so that two cores suffice.
  const lanes = [['kazoo'], ['tooz', 'clients'], ['comparison', 'curator']]
  await Promise.all(
    lanes.map(async (lane) => {
      for (const name of lane) if (wanted.includes(name)) await run(name)
    }),
  )
  const file = process.env.TEST_COUNTS
  if (file !== undefined) writeFileSync(file, `${Object.values(counts).join(' ')}\n`)
}

function run(judge: string): Promise<void> {
  const file = fileURLToPath(new URL(`${judge}.judge.ts`, import.meta.url))
  const [program, args] = command('mocha', [file])
  return new Promise((resolve) => {
    execFile(program, args, { maxBuffer: 2 ** 26 }, (error, stdout, stderr) => {
      console.log(stdout + stderr)
      for (const [, count, kind] of stdout.matchAll(/^ {2}(\d+) (passing|failing|pending)/gm)) {
        counts[kind as keyof typeof counts] += Number(count)
      }
      if (error !== null) process.exitCode = 1
      resolve()
    })
  })
}
