import assert from 'node:assert/strict'
import { lanTiming } from '@quorate/kernel'
import { LeaderRoute } from '../../src/client/leader-route.ts'
import { VoterCountRequests } from '../../src/client/voter-count-requests.ts'
import { Outbox } from '../../src/outbox.ts'

describe('a request to change the number of voters', () => {
  const applied = (index: number, seats: number) => ({
    index,
    configuration: { foundingId: 'f', voters: ['a'], seats, settings: Uint8Array.of() },
  })

  it('completes in a cluster with a shorter log than the abandoned one', () => {
    const outbox = new Outbox()
    const route = new LeaderRoute({ id: 'a', outbox, links: new Set(), deliver: () => {} })
    const requests = new VoterCountRequests({ timing: lanTiming, outbox, route })
    requests.ask(1, 3, applied(5_000, 5))
    requests.abandon()
    requests.onApplied(applied(4, 3))
    assert.deepEqual(outbox.take(), [{ type: 'seats-set', id: 1 }])
  })
})
