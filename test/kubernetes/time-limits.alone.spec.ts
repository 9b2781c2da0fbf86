import assert from 'node:assert/strict'
import { cases, controlPlaneForSuite } from './cases.ts'
import { lostMajority } from './faults.ts'
import { blockedHolder, firstDeployment } from './operations.ts'

describe('examples/service on Kubernetes, within a time limit', function () {
  this.timeout(360_000)
  const plane = controlPlaneForSuite()

  cases(plane, 1, {
    'a new StatefulSet with QUORATE_TIMING=datacenter forms a cluster after 5 s, and keeps a lock whose holder blocks for two session timeouts':
      async (service) => {
        service.env.QUORATE_TIMING = 'datacenter'
        await firstDeployment(service, 'statefulset')
        await blockedHolder(service)
      },
    'a new Deployment forms one too, and writes within 15 s of the start of a lost majority’s replacements':
      async (service) => {
        await firstDeployment(service, 'deployment')
        assert.match((await service.holder()).output, /the session timeout is 5000 ms/)
        await lostMajority(service)
      },
  })
})
