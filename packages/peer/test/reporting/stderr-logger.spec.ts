import assert from 'node:assert/strict'
import { mock } from 'node:test'
import { boundedLog, stderrLogger } from '../../src/reporting/stderr-logger.ts'

/** Returns what `act` writes to stderr. It gets a log, and a function that ends the minute. */
function printed(act) {
  const timers = []
  const setTimeout = (callback) => timers.push(callback) && { unref() {} }
  const write = mock.method(process.stderr, 'write', () => true)
  try {
    act(boundedLog('warning', { setTimeout }), () => timers.shift()())
    assert.ok(timers.length <= 1)
    return write.mock.calls.map((call) => call.arguments[0])
  } finally {
    write.mock.restore()
  }
}

const wordOf = (number) => [...String(number)].map((digit) => 'abcdefghij'[digit]).join('')

describe('the default logger of a replica', () => {
  it('prints no debug or info line', () => {
    const lines = printed(() => ['debug', 'info'].map((level) => stderrLogger[level]({}, 'text')))
    assert.deepEqual(lines, [])
  })

  it('adds the fields that the message lacks', () => {
    const lines = printed((log) => {
      log({ peer: 'a-1', missing: ['b', 'c'], term: undefined }, 'quorum lost')
      log({ reason: 'no room' }, 'cannot join the cluster: no room')
      log({ attempt: 1, at: 2 }, 'item 12 failed')
      log({ source: 'storage', err: new Error('torn') }, 'torn')
    })
    assert.deepEqual(lines, [
      "quorate warning: quorum lost peer='a-1' missing=[ 'b', 'c' ]\n",
      'quorate warning: cannot join the cluster: no room\n',
      'quorate warning: item 12 failed attempt=1 at=2\n',
      "quorate warning: torn source='storage'\n",
    ])
  })

  it("prints an error's code, stack and causes, but not its other fields", () => {
    const cause = new AggregateError([new Error('connection refused')])
    const err = Object.assign(new Error('fetch failed', { cause }), {
      code: 'E_X',
      token: 'hunter2',
    })
    const [text] = printed((log) => log({ err }, 'a job failed'))
    assert.match(text, /code='E_X'\n.*fetch failed\n +at .*Caused by Error: connection refused/s)
    assert.doesNotMatch(text, /hunter2/)
  })

  it('prints whatever a job throws', () => {
    const cycle = new Error('again')
    cycle.cause = cycle
    const thrown = [cycle, null, 'text', 7n, Symbol('s'), Object.create(null)]
    assert.equal(printed((log) => thrown.map((err) => log({ err }, 'failed'))).length, 6)
  })

  it("lets an application's text neither forge a line nor control the terminal", () => {
    const text = 'a\nquorate error: forged\r\u001b[2J\u202e'
    const [line] = printed((log) => log({ id: `b${text}`, err: new Error(text) }, text))
    assert.equal(line.match(/^\S/gm).length, 1)
    assert.doesNotMatch(line.replaceAll('\n', ''), /[\p{Cc}\p{Bidi_Control}]/u)
  })

  it('prints ten of a kind in a minute, counts the rest, and then starts again', () => {
    const lines = printed((log, endMinute) => {
      for (let i = 1; i <= 1_000; i++) log({}, `queue mails: item ${i} failed`)
      log({}, 'queue bills: item 1 failed')
      endMinute()
      log({}, 'queue mails: item 0 failed')
    })
    assert.deepEqual(lines.slice(9), [
      'quorate warning: queue mails: item 10 failed\n',
      'quorate warning: queue bills: item 1 failed\n',
      'quorate warning: left out 990 more, such as: queue mails: item 1000 failed\n',
      'quorate warning: queue mails: item 0 failed\n',
    ])
  })

  it('shows a lost quorum among the failures of a thousand queues', () => {
    const lines = printed((log) => {
      for (let i = 0; i < 1_000; i++) log({}, `queue ${wordOf(i)}: item 1 failed`)
      log({}, 'quorum lost')
    })
    assert.equal(lines.at(-1), 'quorate warning: quorum lost\n')
  })

  it('prints no more for ten times as many different messages', () => {
    const [few, many] = [1_000, 10_000].map((count) =>
      printed((log, endMinute) => {
        for (let i = 0; i < count; i++) log({}, `${wordOf(i)} has failed`)
        endMinute()
      }),
    )
    assert.deepEqual([few.length, many.length], [51, 51])
  })
})
