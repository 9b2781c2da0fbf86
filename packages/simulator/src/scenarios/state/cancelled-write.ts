/** A caller cancels a write that may still be applied (S3). */
import { dispatch } from '../../process-run.ts'
import type { Scenario } from '../scenario.ts'

/** Guards that replicated-state/src/client/client.ts refuses only operations that it has not sent. */
export const cancelledInFlight: Scenario = {
  name: 'a write that is cancelled in flight is still reported as applied',
  run: (begin) => {
    const script = begin()
    const { others } = script.bootstrap()
    const sent = script.hold({ when: 'operations' })
    const write = script.set(others[0], '/unread')
    script.until('the write is sent', () => sent.count > 0, 100)
    write.isWithdrawn = true
    // An application numbers its operations from 1.
    dispatch(script.runOf(others[0]), { type: 'withdraw', id: 1 })
    script.run(10)
    sent.release()
    script.conclude()
    script.check(write.result?.ok === true, 'the write is applied')
  },
}
