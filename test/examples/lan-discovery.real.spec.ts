import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { type ExampleProcess, exampleStarter } from './example-process.ts'
import { hostsForSuite } from './hosts.ts'

describe('examples/lan-discovery', function () {
  this.timeout(60_000)
  const start = exampleStarter()
  const network = hostsForSuite(3)

  function startOn(host: number): ExampleProcess {
    const env = { QUORATE_SECRET: 'at least sixteen characters' }
    return start({
      program: 'examples/lan-discovery/src/main.ts',
      env,
      prefix: network().enter(host),
    })
  }

  it('joins two hosts that listen on 0.0.0.0 and know no address', async () => {
    const [a, b] = [startOn(1), startOn(2)]
    await a.prints(`found ${network().addressOf(2)}:7400`)
    await b.prints(`found ${network().addressOf(1)}:7400`)
    for (const host of [a, b]) await host.prints('ready; the leader is')
    a.signal('SIGTERM')
    await b.prints(`${network().addressOf(1)}:7400 left`)
  })

  it('lists the addresses of a host that has several', async () => {
    const [command = '', ...words] = network().enter(3)
    execFileSync(command, [...words, 'ip', 'address', 'add', '10.78.0.3/24', 'dev', 'eth0'])
    const host = startOn(3)
    assert.equal((await host.ends()).code, 1)
    assert.ok(
      host.output.includes(`${network().addressOf(3)} on eth0, 10.78.0.3 on eth0`),
      host.output,
    )
  })
})
