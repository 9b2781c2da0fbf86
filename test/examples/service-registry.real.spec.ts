import { uniqueCluster } from '@quorate/test-support/peers'
import { exampleStarter } from './example-process.ts'

describe('examples/service-registry', function () {
  this.timeout(60_000)
  const start = exampleStarter()

  it('calls every server, and only the other one after one is killed', async () => {
    const env = { CLUSTER: uniqueCluster('registry') }
    const run = (name: string) =>
      start({ program: `examples/service-registry/src/${name}.ts`, env })
    const [killed, kept, client] = [run('server'), run('server'), run('client')]
    for (const { pid } of [killed, kept]) await client.prints(`hello from ${pid}\n`)
    client.output = ''
    killed.signal('SIGKILL')
    await client.prints(`servers: 1\n[^]*hello from ${kept.pid}\nhello from ${kept.pid}\n`)
  })
})
