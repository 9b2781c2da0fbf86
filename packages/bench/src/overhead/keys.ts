import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { builtProgram } from '@quorate/tools/built-program'
import { Forked, scratchDirectory } from '../harness/child.ts'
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
  const root = scratchDirectory()
  const children: Forked<Report>[] = []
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
    const child = new Forked<Report>(program, [JSON.stringify(options), `${keys}`], {
      execArgv: ['--expose-gc'],
    })
    children.push(child)
    const report = await child.next()
    show(keys, step, report)
    return report
  }
  await run('fill', 'first', [])
  await Promise.all(children.map((child) => child.kill()))
  const { address } = await run('restart', 'first', [])
  await run('catch up', 'second', [address])
  await Promise.all(children.map((child) => child.kill()))
}

function show(keys: number, step: string, { tookMs, cpuMs, peakBytes, liveBytes }: Report): void {
  const written = (figure: number) => Math.round(figure).toLocaleString('en-US')
  const figures = [tookMs, cpuMs, peakBytes / megabyte, liveBytes / megabyte].map(written)
  console.log(`| ${[written(keys), step, ...figures].join(' | ')} |`)
}
