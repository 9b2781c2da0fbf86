import assert from 'node:assert/strict'
import { cases, controlPlaneForSuite, run } from './cases.ts'
import { faults } from './faults.ts'
import { lists } from './lists.ts'
import { operations } from './operations.ts'
import { Service } from './service.ts'

describe('examples/service on Kubernetes', function () {
  this.timeout(360_000)
  const plane = controlPlaneForSuite()

  describe('in operation and under faults', () => {
    cases(plane, 3, { ...faults, ...operations, ...lists })
  })

  describe('without its API server', () => {
    it('no lock and no write is lost in 45 s, in memory or on volumes', async () => {
      await run(new Service(plane), async (inMemory) => {
        await run(new Service(plane), (onVolumes) => outage(inMemory, onVolumes))
      })
    })
  })

  async function outage(inMemory: Service, onVolumes: Service): Promise<void> {
    const services = [inMemory, onVolumes]
    await Promise.all([inMemory.deploy('deployment'), onVolumes.deploy('statefulset')])
    const tokens = () => services.map(({ holds }) => holds.map(({ token }) => token))
    const before = tokens()
    await plane.kill('kube-apiserver')
    // This outlasts every timeout of a request, a permit and a session, and the longest pause of a watch.
    await inMemory.throughout(45_000, async () => {
      for (const pod of services.flatMap(({ pods }) => pods)) {
        assert.ok(await pod.request('POST', '/orders'), `${pod.name} refused an order`)
      }
    })
    await plane.startApiServer()
    for (const service of services) {
      await service.order()
      await service.holder()
    }
    assert.deepEqual(tokens(), before)
  }
})
