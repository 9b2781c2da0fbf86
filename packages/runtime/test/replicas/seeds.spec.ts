import assert from 'node:assert/strict'
import { hostname } from 'node:os'
import { parseDnsName } from '../../src/names/dns-name.ts'
import { isOwnName } from '../../src/net/own-name.ts'
import { checkSeeds } from '../../src/replicas/check-seeds.ts'
import { readExternalList } from '../../src/replicas/external-list.ts'
import { listKind } from '../../src/replicas/list-port.ts'

const hosts = {
  'debian.test': ['127.0.1.1'],
  'blocked.test': ['127.0.0.1'],
  'self.test': ['203.0.113.1'],
  'other.test': ['203.0.113.2'],
}
const resolver = {
  addresses: async (host) => {
    const code = host === 'failing.test' ? 'EAI_AGAIN' : 'ENOTFOUND'
    return hosts[host] ?? Promise.reject(Object.assign(new Error(host), { code }))
  },
  services: async () => [],
  close: () => {},
}
const own = '203.0.113.1:7'
const sourcesOf = (some) => ({ lan: undefined, seeds: [], dns: [], file: undefined, ...some })

describe('the seeds in a reading', () => {
  const closed = new AbortController().signal
  const read = (some, more = {}) =>
    readExternalList({ sources: sourcesOf(some), address: own, resolver, closed, ...more })
  const seedsOf = async (...seeds) => (await read({ seeds })).seeds.map((one) => one.addresses)

  it('keep a name without a usable address, as an absent replica', async () => {
    const found = await seedsOf(own, 'gone.test:7', 'blocked.test:7', 'other.test:7')
    assert.deepEqual(found, [[own], [], [], ['203.0.113.2:7']])
  })

  it('count two spellings of a replica once', async () => {
    assert.deepEqual(await seedsOf(own, 'self.test:7', 'gone.test:7', 'GONE.test:7'), [[own], []])
  })

  it("take this machine's name for this replica, but only with its port", async () => {
    assert.deepEqual(await seedsOf('debian.test:7', 'debian.test:8'), [[own], []])
    assert.deepEqual((await read({ seeds: ['debian.test:7'] })).addresses, [own])
    const tentative = await read({ seeds: ['debian.test:7'] }, { isTentative: true })
    assert.deepEqual(tentative.addresses, [])
  })

  it('know that name in any case, with or without its domain', () => {
    const isOwn = (name, ...ips) => isOwnName(parseDnsName(name), ips, own, 'App1')
    assert.equal(isOwn('app1:7'), true)
    assert.equal(isOwn('app1.example.com:7', '127.0.0.1'), true)
    assert.equal(isOwn('app1.other-site.example.com:7'), false)
    assert.equal(isOwn('app1:7', '203.0.113.9'), false)
    assert.equal(isOwn('app2:7', '127.0.0.1'), false)
    assert.equal(isOwnName({ host: hostname(), port: 7 }, [], own), true)
  })

  it('are left out if they only add this replica to another source', async () => {
    assert.equal(
      (await read({ seeds: [own], dns: [parseDnsName('other.test:7')] })).seeds,
      undefined,
    )
  })

  it('include the list of a function while one of its names has no address, but not dns', async () => {
    const dns = [parseDnsName('none.test:7')]
    const { seeds } = await read({ resolve: () => ['debian.test:7', 'gone.test:7'], dns })
    assert.deepEqual(
      seeds.map((one) => one.addresses),
      [[own], []],
    )
    assert.equal((await read({ resolve: () => [own, 'other.test:7'], dns })).seeds, undefined)
  })
})

describe('the check of the seeds at a start without data', () => {
  const check = (address, some, isReplica = true) => {
    const sources = sourcesOf(some)
    const kind = isReplica ? listKind(address.split(':')[0], sources) : undefined
    return checkSeeds({ sources, address, kind, resolver })
  }

  it('refuses a replica whose seeds name only itself', async () => {
    for (const seeds of [[own], ['debian.test:7'], [own, 'self.test:7']]) {
      const message = /^discovery\.seeds must be all replicas.*expect: 1/
      await assert.rejects(check(own, { seeds }), { code: 'ERR_QUORATE_OPTION', message })
    }
  })

  it('accepts them beside another seed or source, on loopback, and without auto', async () => {
    for (const other of ['gone.test:7', 'failing.test:7', 'debian.test:8'])
      assert.equal(await check(own, { seeds: [own, other] }), undefined)
    assert.equal(await check(own, { seeds: [own], file: '/list' }), undefined)
    assert.equal(await check('127.0.0.1:7', { seeds: ['127.0.0.1:7'] }), undefined)
    assert.equal(await check(own, { seeds: [own] }, false), undefined)
  })

  it('refuses any peer on loopback whose seeds lead to another machine', async () => {
    const seeds = ['debian.test:7', 'other.test:7']
    const message = /^listen\.host must be .*other\.test:7 at 203\.0\.113\.2:7/
    for (const isReplica of [true, false])
      await assert.rejects(check('127.0.1.1:7', { seeds }, isReplica), { message })
  })

  it('gives the list of a host the seeds that may be other machines', async () => {
    const seeds = await check('127.0.1.1:7', { seeds: ['debian.test:7', 'gone.test:7'] })
    assert.deepEqual(
      seeds.map(({ addresses }) => addresses),
      [['127.0.1.1:7'], []],
    )
  })
})
