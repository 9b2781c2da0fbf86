/**
 * Measures how memory, restart and catch-up grow with the number of keys of 100 bytes. For each
 * count, a sole voter on disk writes the keys, is killed and restarts, and then a new peer joins.
 *
 * Usage: `npm run bench -- keys [--keys 100000,1000000 --timing lan]`. On a busy machine, use
 * `--timing wan` and compare the CPU times.
 */
import { type ChildProcess, fork } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { builtProgram } from '@quorate/tools/built-program'
import type { Report } from './keys-peer.ts'

const { values } = parseArgs({
  options: {
    keys: { type: 'string', default: '100000,1000000' },
    timing: { type: 'string', default: 'lan' },
  },
})
const counts = values.keys.split(',').map(Number)
if (!counts.every((count) => Number.isSafeInteger(count) && count > 0)) {
  throw new Error(`--keys takes counts such as 100000,1000000, not '${values.keys}'`)
}
const program = await builtProgram(new URL('keys-peer.ts', import.meta.url))
const megabyte = 1e6

console.log('| Keys | Step | ms | CPU, ms | Peak resident, MB | Live, MB |')
console.log('| ---: | --- | ---: | ---: | ---: | ---: |')
for (const keys of counts) await measure(keys)

async function measure(keys: number): Promise<void> {
  const root = mkdtempSync(join(tmpdir(), 'quorate-keys-'))
  const children: ChildProcess[] = []
  const run = async (step: string, name: string, seeds: readonly string[]) => {
    const options = {
      cluster: 'keys',
      name,
      timing: values.timing,
      // A key counts 640 bytes, so this highest limit holds 1,048,000.
      limits: { storeBytes: 640 * 2 ** 20 },
      listen: { host: '127.0.0.1', port: 0 },
      discovery: { lan: false, seeds },
      bootstrap: seeds.length === 0 ? { expect: 1 } : undefined,
      storage: { directory: join(root, name) },
    }
    const child = fork(program, [JSON.stringify(options), `${keys}`], { execArgv: ['--expose-gc'] })
    children.push(child)
    const report = await reportOf(child)
    show(keys, step, report)
    return report
  }
  try {
    await run('fill', 'first', [])
    await Promise.all(children.map(kill))
    const { address } = await run('restart', 'first', [])
    await run('catch up', 'second', [address])
  } finally {
    await Promise.all(children.map(kill))
    rmSync(root, { recursive: true, force: true })
  }
}

function reportOf(child: ChildProcess): Promise<Report> {
  return new Promise((resolve, reject) => {
    child.once('message', (report: Report) => resolve(report))
    child.once('exit', () => reject(new Error('a peer exited before it held all keys')))
  })
}

function show(keys: number, step: string, { tookMs, cpuMs, peakBytes, liveBytes }: Report): void {
  const written = (figure: number) => Math.round(figure).toLocaleString('en-US')
  const figures = [tookMs, cpuMs, peakBytes / megabyte, liveBytes / megabyte].map(written)
  console.log(`| ${[written(keys), step, ...figures].join(' | ')} |`)
}

async function kill(child: ChildProcess): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return
  const exit = once(child, 'exit')
  child.kill('SIGKILL')
  await exit
}
