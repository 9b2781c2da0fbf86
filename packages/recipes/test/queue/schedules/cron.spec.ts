/** Cron text and time zones. */
import assert from 'node:assert/strict'
import { scheduler } from '@quorate/recipes'
import { nextOfRule, ruleOf, storedRule } from '../../../src/queue/schedules/rule.ts'
import { overdue } from '../../../src/scheduler/catch-up.ts'
import { Queues } from '../../support/queues.ts'

const at = (text: string) => Date.parse(`${text}Z`)

/** Checks the next occurrences, in UTC, and that a catch-up finds the same ones. */
async function check(
  schedule: Parameters<typeof ruleOf>[0],
  zone: string | undefined,
  from: string,
  ...expected: string[]
) {
  const rule = ruleOf(schedule, zone)
  assert.deepEqual(storedRule(JSON.parse(JSON.stringify(rule))), rule)
  let now = at(from)
  const found = expected.map(() => {
    now = nextOfRule(rule, now) ?? assert.fail()
    return now
  })
  assert.deepEqual(
    found.map((ms) => new Date(ms)),
    expected.map((text) => new Date(at(text))),
  )
  const gap = { last: at(from), now, catchUp: 'all', inForce: rule, startedAt: now } as const
  assert.deepEqual(await overdue(rule, gap, async () => {}), found)
}

describe('cron text', () => {
  const berlin = 'Europe/Berlin'

  it('may have full names and ranges that wrap, and is stored in a form without them', async () => {
    for (const [text, stored] of Object.entries({
      '0 9 * January,september Monday-FRIDAY': '0 9 * Jan,sep Mon-FRI',
      '50-10/7 22-2 28-3 NOV-February +Friday-Monday':
        '50-59/7,4-10/7 22-23,0-2 28-31,1-3 11-12,1-2 +5-6,0-1',
      '58-1 0 23-0/2 * * 7-2': '58-59,0-1 0 23-23/2 * * 0-2',
      '0 9 * * 6-0': '0 9 * * 6-6,0-0',
      '0 9 * * FRI-SUN,5-7,SUN-TUE': '0 9 * * FRI-SUN,5-7,SUN-TUE',
    })) {
      assert.deepEqual(ruleOf(text, undefined), { cron: stored, timeZone: 'UTC' })
    }
    const days = ['07', '08', '09', '14'].map((day) => `2026-03-${day}T09:00`)
    await check('0 9 * * Saturday-Monday', undefined, '2026-03-04T00:00', ...days)
    for (const text of ['0 25-2 * * *', '0 0 5-0 * *', '0 22-2/0 * * *']) {
      assert.throws(() => ruleOf(text, undefined), { code: 'ERR_QUORATE_OPTION' })
    }
  })

  it('warns once if either of two day fields is enough, with the way to require both', async () => {
    await using q = await Queues.start({ size: 1 })
    const quiet = [
      '0 9 1-7 * +MON',
      '0 9 ? * MON',
      '0 0 9 1 * *',
      '@weekly',
      { days: [1], weekdays: [1] },
    ]
    for (const schedule of [...quiet, '0 9 1-7 * MON', '0 9 1-7 * MON']) {
      await scheduler(q.peer(0), 'report', { schedule, run() {} }).stop()
    }
    assert.equal(q.warnings.length, 1)
    assert.match(q.warnings[0], /^schedule report runs when either .* write '0 9 1-7 \* \+MON'/)
    await check(
      '0 9 1-7 * +MON',
      undefined,
      '2026-03-04T00:00',
      '2026-04-06T09:00',
      '2026-05-04T09:00',
    )
  }).timeout(60_000)

  it('has five or six fields, names, steps and nicknames, and is in UTC', async () => {
    const from = '2026-03-04T05:06:07.500'
    await check('*/15 * * * *', undefined, from, '2026-03-04T05:15', '2026-03-04T05:30')
    await check(' 0/20  * * * * *\n', undefined, from, '2026-03-04T05:06:20', '2026-03-04T05:06:40')
    await check('0 9 * apr MON-FRI', undefined, from, '2026-04-01T09:00', '2026-04-02T09:00')
    await check('@daily', undefined, from, '2026-03-05T00:00', '2026-03-06T00:00')
    await check('0 0 10 * SUN', undefined, from, '2026-03-08T00:00', '2026-03-10T00:00')
  })

  it('runs a fixed time in a skipped hour right after it', async () => {
    await check('30 2 * * *', berlin, '2026-03-28T12:00', '2026-03-29T01:00', '2026-03-30T00:30')
    await check('30 2,14 * * *', berlin, '2026-03-28T20:00', '2026-03-29T01:00', '2026-03-29T12:30')
    await check('0 2,3 * * *', berlin, '2026-03-28T20:00', '2026-03-29T01:00', '2026-03-30T00:00')
  })

  it('runs a fixed time in a repeated hour once', async () => {
    await check('30 2 * * *', berlin, '2026-10-24T12:00', '2026-10-25T00:30', '2026-10-26T01:30')
    await check('30 2,14 * * *', berlin, '2026-10-24T20:00', '2026-10-25T00:30', '2026-10-25T13:30')
    // A leader that takes over during the second pass does not repeat the run.
    await check('30 2 * * *', berlin, '2026-10-25T01:10', '2026-10-26T01:30')
  })

  it('with a wildcard or step follows real time through both changes', async () => {
    for (const day of ['2026-03-29', '2026-10-25']) {
      await check(
        '30 * * * *',
        berlin,
        `${day}T00:00`,
        `${day}T00:30`,
        `${day}T01:30`,
        `${day}T02:30`,
      )
    }
    await check('*/30 2 * * *', berlin, '2026-03-28T20:00', '2026-03-30T00:00')
  })

  it('shares time zones with calendars, whose fields must all match', async () => {
    await check({ hours: [2] }, 'Asia/Tokyo', '2026-03-04T00:00', '2026-03-04T17:00')
    await check({ days: [13], weekdays: [5] }, berlin, '2026-03-14T00:00', '2026-11-12T23:00')
  })

  it('is caught up in slices, and only the last thousand', async () => {
    const rule = ruleOf('* * * * * *', berlin)
    const now = at('2026-03-04T00:00')
    let turns = 0
    const gap = { last: 0, now, catchUp: 'all', inForce: rule, startedAt: now } as const
    const due = await overdue(rule, gap, async () => void turns++)
    assert.deepEqual([due.length, due.at(-1), turns], [1_000, now, 49])
  })

  it('is refused if it is invalid or never due', () => {
    for (const wrong of [
      '',
      'daily',
      '* * * *',
      '61 * * * *',
      '0 0 30 2 *',
      '@reboot',
      '2030-01-01T00:00',
    ]) {
      assert.throws(() => ruleOf(wrong, undefined), {
        code: 'ERR_QUORATE_OPTION',
        message: /^schedule must be cron/,
      })
    }
    assert.throws(() => ruleOf(new Date('never'), undefined), /a valid Date/)
    for (const zone of ['', 'Berlin']) assert.throws(() => ruleOf('@daily', zone), /IANA/)
    assert.throws(() => ruleOf({ every: 100 }, berlin), /timeZone must be left out/)
  })
})
