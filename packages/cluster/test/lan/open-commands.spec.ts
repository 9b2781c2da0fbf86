import assert from 'node:assert/strict'
import { OpenCommands } from '../../src/lan/open-commands.ts'

const operation = { type: 'delete', path: '/a' } as const

describe('OpenCommands', () => {
  it('keeps what is unanswered, and the latest of each setting', () => {
    const open = new OpenCommands()
    const operations = [1, 2].map((id) => ({ id, operation }))
    const reports = { type: 'ask-reports', id: 3, timeoutMs: 1, probesLinks: false } as const
    open.onCommand({ type: 'draining', isDraining: true })
    open.onCommand({ type: 'draining', isDraining: false })
    open.onCommand({ type: 'operate', operations })
    open.onCommand({ type: 'read', id: 3 })
    open.onCommand(reports)
    open.onCommand({ type: 'recover', clusterId: 'once' })
    open.onNotice({ type: 'result', id: 1, result: { ok: false, unknown: true } })
    open.onNotice({ type: 'readable', id: 3 })
    assert.deepEqual(open.all, [
      { type: 'operate', operations: operations.slice(1) },
      { type: 'draining', isDraining: false },
      reports,
    ])
  })

  it('holds nothing after a thousand answered or withdrawn requests', () => {
    const open = new OpenCommands()
    for (let id = 0; id < 1_000; id++) {
      open.onCommand({ type: 'read', id })
      if (id % 2 === 0) open.onCommand({ type: 'withdraw-read', id })
      else open.onNotice({ type: 'read-refused', id })
      open.onCommand({ type: 'change-settings', id, change: { feature: 'reserve' } })
      if (id % 2 === 0) open.onCommand({ type: 'withdraw-request', id })
      else open.onNotice({ type: 'settings-answer', id, lacking: [] })
      open.onCommand({ type: 'ask-transfer', to: `p${id}` })
      open.onNotice({ type: 'transfer', target: `p${id}`, outcome: 'unreachable' })
    }
    assert.deepEqual(open.all, [{ type: 'operate', operations: [] }])
  })
})
