import assert from 'node:assert/strict'
import { setImmediate } from 'node:timers/promises'
import { Pair } from '../support/pair.ts'

describe('a watch that opens before the worker thread has joined', () => {
  it("reports its peer's write, although the session and later entries come in one message", async () => {
    // So small a window makes the worker gather everything until the main thread has answered.
    const pair = new Pair({ windowBytes: 1_024, notices: 1_024, entryBytes: 2 ** 20 })
    pair.reporter.flush()
    const [view] = pair.sent
    assert.ok(view)
    pair.receiver.receive({ ...view, size: 0 })
    const { state } = pair.peer()
    const watch = state.watch('/own')
    const written = state.text.set('/own', 'value')
    for (let round = 0; round < 2; round++) {
      await setImmediate()
      pair.pass(2_000)
      pair.deliver()
    }
    await written
    assert.equal((await watch.next()).value.type, 'changes')
  })
})
