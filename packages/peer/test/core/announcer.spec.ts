import assert from 'node:assert/strict'
import { EventEmitter } from 'node:events'
import { Announcer } from '../../src/core/announcer.ts'

const voters = [...'abc'].map((id) => ({ id, name: id, isFull: false }))

function warningFor(quorum) {
  const warnings = []
  const logger = { warn: ({ missing }, text) => warnings.push({ missing, text }) }
  new Announcer(new EventEmitter(), { cluster: 'c', logger }).quorum(false, quorum)
  assert.equal(warnings.length, 1)
  return warnings[0]
}

describe('the warning about a lost quorum', () => {
  it('lists the missing voters', () => {
    const warning = warningFor({ voters, missing: voters.slice(1) })
    assert.deepEqual(warning, { missing: ['b', 'c'], text: 'quorum lost' })
  })

  it('says what is wrong if no voter is missing', () => {
    const { text } = warningFor({ voters, missing: [] })
    assert.match(text, /^quorum lost: all 3 voters are reachable but no leader is stable; check/)
  })

  it('does not call unknown voters reachable', () => {
    assert.match(warningFor({ voters: [], missing: [] }).text, /^quorum lost: this peer has no log/)
  })
})

describe('a log message about a failure', () => {
  it('names the cause that its fields have', () => {
    const messages = []
    const keep = (_fields, message) => messages.push(message)
    const logger = { warn: keep, error: keep }
    const announcer = new Announcer(new EventEmitter(), { cluster: 'c', logger })
    announcer.refused('the cause')
    announcer.notAdmitted('10.0.0.1:7400', 'the cause', true)
    announcer.gatewayProblem(new Error('the cause'))
    announcer.fatal(new Error('the cause'), () => {})
    assert.equal(messages.length, 4)
    for (const message of messages) assert.match(message, /^\w.*: the cause$/)
  })
})
