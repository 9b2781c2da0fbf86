import assert from 'node:assert/strict'
import { type ExampleProcess, exampleStarter } from './example-process.ts'

const portOf = ({ output }: ExampleProcess) => /listening on .+:(\d+)/.exec(output)?.[1] ?? ''

describe('examples/gossip-membership', function () {
  this.timeout(60_000)
  const start = exampleStarter()

  async function join(...seeds: ExampleProcess[]): Promise<ExampleProcess> {
    const member = start('examples/gossip-membership/src/main.ts', '0', ...seeds.map(portOf))
    await member.prints(/listening on .+\n/)
    return member
  }

  it('spreads joins by gossip, and tells a leave from a crash', async () => {
    const a = await join()
    const b = await join(a)
    const c = await join(b)
    await a.prints(`join 127.0.0.1:${portOf(c)}`)
    await c.prints(`join 127.0.0.1:${portOf(a)}`)
    b.signal('SIGINT')
    assert.deepEqual(await b.ends(), { code: 0, signal: null }, b.output)
    await a.prints(`leave 127.0.0.1:${portOf(b)}`)
    c.signal('SIGKILL')
    await a.prints(`dead 127.0.0.1:${portOf(c)}`)
  })
})
