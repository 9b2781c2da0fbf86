import assert from 'node:assert/strict'
import type { DiscoverySources } from '../../src/discovery/options.ts'
import { listedHosts } from '../../src/replicas/listed-hosts.ts'

describe("the machine's addresses in the list of replicas", function () {
  this.timeout(30_000)
  const hosts = ['172.18.0.2', '10.0.1.2']
  const none: DiscoverySources = { lan: true, seeds: [], dns: [], file: undefined }
  const listedIn = (sources: Partial<DiscoverySources>, more: object = {}) =>
    listedHosts({ hosts, port: 7_400, sources: { ...none, ...sources }, ...more })

  it('are those with the port of this peer, or with any port if it has no fixed one', async () => {
    const seeds = ['10.0.1.3:7400', '10.0.1.2:7400', '172.18.0.2:7401']
    assert.deepEqual(await listedIn({ seeds }), { hosts: ['10.0.1.2'] })
    assert.deepEqual(await listedIn({ seeds }, { port: 0 }), { hosts })
  })

  it('are not awaited from fixed seeds, or without a list', async () => {
    assert.deepEqual(await listedIn({ seeds: ['10.0.1.3:7400'] }), { hosts: [] })
    assert.equal(await listedIn({}), undefined)
  })

  it('are not asked for if the machine leaves no choice', async () => {
    assert.equal(await listedIn({ resolve: () => ['10.0.1.2'] }, { hosts: [] }), undefined)
  })

  it('are awaited while the list fails or lacks this replica', async () => {
    const answers = [undefined, ['10.0.1.3'], ['10.0.1.3', '10.0.1.2']]
    const resolve = () => answers.shift() ?? assert.fail('the cloud is down')
    assert.deepEqual(await listedIn({ resolve }), { hosts: ['10.0.1.2'] })
  })

  it('are none in the end, with the reason if the list fails', async () => {
    const resolve = () => assert.fail('the cloud is down')
    const problem = 'discovery.resolve: the cloud is down'
    assert.deepEqual(await listedIn({ resolve }, { waitMs: 1 }), { hosts: [], problem })
  })
})
