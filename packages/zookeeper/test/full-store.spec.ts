import assert from 'node:assert/strict'
import { errors, opcodes } from '../src/index.ts'
import { Bench, create } from './support/bench.ts'

const modes = { persistent: 0, ephemeral: 1, ephemeralSequential: 3, container: 4 }

/** A store with one persistent node, and no space for another. */
function fullBench(): Bench {
  const bench = new Bench()
  const client = bench.connect()
  client.request(opcodes.create, create('/data'))
  client.request(opcodes.create, create('/early', '', modes.ephemeral))
  bench.storeBytes = bench.copy.bytes
  bench.configure()
  return bench
}

describe('ZooKeeper clients of a full store', () => {
  it('open a session and take a lock at the first attempt, but cannot add data', () => {
    const bench = fullBench()
    const client = bench.connect()
    client.request(opcodes.createContainer, create('/lock', '', modes.container))
    client.request(opcodes.create, create('/lock/n-', 'me', modes.ephemeralSequential))
    client.request(opcodes.setData, (out) => out.text('/early').text('longer').int(-1))
    assert.deepEqual(client.errors(), [errors.ok, errors.ok, errors.ok])
    client.request(opcodes.create, create('/lock/data', '', modes.persistent))
    client.request(opcodes.setData, (out) => out.text('/data').text('longer').int(-1))
    assert.ok(client.errors().every((error) => error !== errors.ok))
  })
})
