import assert from 'node:assert/strict'
import { runningPodAddresses } from '@quorate/runtime'
import { mockApiForEach, pod } from './mock-api.ts'

describe('the addresses that the command tries with dual stack', function () {
  this.timeout(30_000)
  const api = mockApiForEach()

  it('are those of both IP versions, of each pod that runs', async () => {
    const dual = pod('a', '::1', { port: 7_400 })
    api().put(
      { ...dual, status: { ...dual.status, podIPs: [{ ip: '::1' }, { ip: '127.0.0.2' }] } },
      pod('b', '127.0.0.3', { port: 7_400, container: { state: { waiting: {} } } }),
    )
    const options = { selector: 'app=orders', serviceAccountDirectory: api().directory }
    assert.deepEqual(await runningPodAddresses(options, 0), [['[::1]:7400', '127.0.0.2:7400']])
  })
})
