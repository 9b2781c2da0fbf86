import assert from 'node:assert/strict'
import { ReportRequests } from '../../src/reports/report-requests.ts'
import { decodeTags, encodeTags } from '../../src/wire/tags.ts'

describe('a passive request for reports', () => {
  it('asks a silent peer once, and a peer without a direct link never', () => {
    const tags = encodeTags({
      ...decodeTags(new Uint8Array(0)),
    })
    const members = ['linked', 'unlinked'].map((id) => ({ id, status: 'alive', tags }))
    const [sent, notices] = [[], []]
    const requests = new ReportRequests({
      id: 'self',
      membership: { members: () => members },
      context: { push: (notice) => notices.push(notice) },
      connections: {
        isDirect: (peer) => peer === 'linked',
        sendAdminDirectly: (peer) => sent.push(peer),
        sendAdmin: () => assert.fail('this may open a link'),
      },
    })
    requests.onInput({ type: 'ask-reports', id: 1, timeoutMs: 2_000, isPassive: true }, 0)
    for (let now = 0; now <= 2_000; now += 50) requests.work(now)
    assert.deepEqual(sent, ['linked'])
    assert.deepEqual(
      notices[0].reports.map(({ reason }) => reason),
      ['no-answer', 'no-answer'],
    )
  })
})
