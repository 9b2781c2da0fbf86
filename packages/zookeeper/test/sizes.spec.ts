import assert from 'node:assert/strict'
import { defaultLimits } from '@quorate/replicated-state'
import { errors, JuteReader, opcodes } from '../src/index.ts'
import { Bench, create, type Writing } from './support/bench.ts'

const setRoot: Writing = (out) => out.text('/').text('x').int(-1)

function checks(count: number): Writing {
  return (out) => {
    for (let i = 0; i < count; i++) out.int(opcodes.check).bool(false).int(-1).text('/').int(-1)
    out.int(-1).bool(true).int(-1)
  }
}

describe("ZooKeeper's sizes", () => {
  it('include data on the root, which fires its watches', () => {
    const client = new Bench().connect()
    client.request(opcodes.getData, (out) => out.text('/').bool(true))
    client.request(opcodes.setData, setRoot)
    assert.deepEqual(client.errors(), [0, 0, 0])
    client.request(opcodes.getData, (out) => out.text('/').bool(false))
    const reply = client.received.next(1_000) ?? assert.fail('no reply')
    assert.equal(new JuteReader(reply.subarray(16)).text(), 'x')
  })

  it('include the largest value that the cluster can hold, on a long path', () => {
    const client = new Bench().connect()
    const path = `/${'x'.repeat(1_000)}`
    client.request(opcodes.create, create(path, 'v'.repeat(defaultLimits.valueBytes)))
    client.request(opcodes.create, create('/b', 'v'.repeat(defaultLimits.valueBytes + 1)))
    assert.deepEqual(client.errors(), [errors.ok, errors.badArguments])
  })

  it('include a multi of 32,768 steps', () => {
    const client = new Bench().connect()
    for (const count of [32_768, 32_769]) client.request(opcodes.multi, checks(count))
    assert.deepEqual(client.errors(), [errors.ok, errors.badArguments])
  })
})
