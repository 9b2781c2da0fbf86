import assert from 'node:assert/strict'
import { queuedResolvers, systemResolver } from '../../src/discovery/name-resolver.ts'

/** Like Node's resolver, the fake keeps the server that the system had when it was created. */
function fakeSystem() {
  const cancelled: string[] = []
  const system = { server: 'first' }
  const askServers = () => {
    const { server } = system
    return {
      resolveSrv: async () => [{ name: `answer-of-${server}`, port: 1, priority: 0, weight: 0 }],
      cancel: () => void cancelled.push(server),
    }
  }
  return { system, askServers, cancelled }
}

describe('the resolver of the system', () => {
  it('uses the current name servers, because the machine may have changed networks', async () => {
    const { system, askServers, cancelled } = fakeSystem()
    const resolver = systemResolver(askServers)
    const reported = async () => (await resolver.services('_quorate._tcp.orders.local'))[0]?.name
    assert.equal(await reported(), 'answer-of-first')
    system.server = 'second'
    assert.equal(await reported(), 'answer-of-second')
    resolver.close()
    assert.deepEqual(cancelled, ['second'])
  })

  it('creates no resolver before the first query', () => {
    const { askServers, cancelled } = fakeSystem()
    systemResolver(askServers).close()
    assert.deepEqual(cancelled, [])
  })

  it('resolves addresses through the system', async () => {
    const addresses = await systemResolver().addresses('127.0.0.1')
    assert.deepEqual(addresses, ['127.0.0.1'])
  })
})

describe('queued resolvers', () => {
  it('run two lookups at a time, and skip those of a closed resolver', async () => {
    const asked: string[] = []
    const answer = Promise.withResolvers<string[]>()
    const make = queuedResolvers(() => ({
      addresses: (host) => {
        asked.push(host)
        return answer.promise
      },
      services: async () => [],
      close: () => {},
    }))
    const closed = make()
    const lookups = [make(), make(), closed, make()].map((one, i) => one.addresses(`host-${i}`))
    assert.deepEqual(asked, ['host-0', 'host-1'])
    closed.close()
    answer.resolve([])
    await Promise.allSettled(lookups)
    assert.deepEqual(asked, ['host-0', 'host-1', 'host-3'])
  })
})
