import assert from 'node:assert/strict'
import { peerVariables } from '@quorate/peer/internal'
import { Command } from 'commander'
import { addServeCommand } from '../src/commands/serve.ts'
import { addSharedFlags, observerFlags } from '../src/connection/flags.ts'

describe("the command in a service's environment", () => {
  it('has a flag for each variable of optionsFromEnv, which reads all that serve reads for its peer', () => {
    const program = new Command()
    addSharedFlags(program)
    addServeCommand(program, undefined)
    const ofFlags = [...program.options, ...program.commands[0].options]
      .flatMap(({ envVar }) => envVar ?? [])
      .filter((name) => !/ZOOKEEPER|TIMEOUT/.test(name))
    // The command reads these by itself, except WORKER, which is for a process with an application.
    const others = ['LAN', 'ADOPT', 'SECRET', 'SECOND_SECRET', 'SECOND_SECRET_FILE', 'WORKER']
    const read = [...ofFlags, ...others.map((name) => `QUORATE_${name}`)]
    assert.deepEqual(read.sort(), [...peerVariables].sort())
  })

  it('listens on the wildcard with another port if only multicast DNS finds the peers', () => {
    const listen = { host: '0.0.0.0', port: 7400 }
    const program = new Command().setOptionValueWithSource('listen', listen, 'env')
    assert.deepEqual(observerFlags(program), { seeds: [], listen: { host: '0.0.0.0' } })
  })
})
