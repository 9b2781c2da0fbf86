/** How a process learns its own address from the pods. */
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { type AddressInfo, createServer } from 'node:net'
import { dualStackHost } from '../../../packages/quorate/src/cli/connection/dual-stack.ts'
import { resolveKubernetes } from '../../../packages/runtime/src/kubernetes/options.ts'
import { listedHosts } from '../../../packages/runtime/src/replicas/listed-hosts.ts'
import { freePort } from './free-port.ts'
import { type MockPod, mockApiForEach, pod, refuse } from './mock-api.ts'

describe('the own address in a pod', function () {
  this.timeout(60_000)
  const api = mockApiForEach()
  const options = () => ({ selector: 'app=orders', serviceAccountDirectory: api().directory })

  function dual(ips: readonly string[], port: number): MockPod {
    const one = pod('a', ips[0] ?? '', { port })
    return { ...one, status: { ...one.status, podIPs: ips.map((ip) => ({ ip })) } }
  }

  describe('of the command, with dual stack', () => {
    const versions = ['127.0.0.1', '::1']
    for (const ips of [versions, versions.toReversed()]) {
      for (const host of versions) {
        it(`has the IP version of peers on ${host}, if pods have ${ips.join(' and then ')}`, async () => {
          await using peer = createServer((socket) => socket.destroy())
          await once(peer.listen(0, host), 'listening')
          api().put(dual(ips, (peer.address() as AddressInfo).port))
          assert.equal(await dualStackHost(options(), 0), host)
        })
      }
    }

    it('is left to the route if no peer runs, or the list fails', async () => {
      api().put(dual(versions, await freePort()))
      assert.equal(await dualStackHost(options(), 0), undefined)
      api().intercept = (_, response) => refuse(response, 403, '')
      assert.equal(await dualStackHost(options(), 0), undefined)
    })
  })

  describe("on the host's network", () => {
    function listed(): ReturnType<typeof listedHosts> {
      const kubernetes = resolveKubernetes(options(), { port: 7_400, isReplica: true })
      const sources = { lan: undefined, seeds: [], dns: [], file: undefined, kubernetes }
      return listedHosts({ hosts: ['10.244.0.1', '192.168.0.7'], port: 7_400, sources })
    }

    it("is the pod's address, even before its container is reported as running", async () => {
      const starting = pod('a', '192.168.0.7', { container: { state: { waiting: {} } } })
      api().put(starting, pod('b', '192.168.0.8'))
      assert.deepEqual(await listed(), { hosts: ['192.168.0.7'] })
    })

    it('fails with the Role to apply if the list is forbidden', async () => {
      api().intercept = (_, response) => refuse(response, 403, '')
      await assert.rejects(listed(), { code: 'ERR_QUORATE_KUBERNETES' })
    })
  })
})
