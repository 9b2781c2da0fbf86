import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { createRequire } from 'node:module'
import { join } from 'node:path'

const mocha = createRequire(import.meta.url).resolve('mocha/bin/mocha.js')
const fixture = join(import.meta.dirname, 'leftovers-fixture.ts')

describe('a test that fails without cleaning up', function () {
  this.timeout(60_000)

  it('neither hangs the run nor leaves a process', () => {
    const { status, stdout } = spawnSync(process.execPath, [mocha, fixture], {
      encoding: 'utf8',
      timeout: 50_000,
    })
    assert.equal(status, 1, stdout)
    assert.match(stdout, /1 passing.*\n +1 failing/)
    const pid = Number(/child (\d+)/.exec(stdout)?.[1])
    assert.throws(() => process.kill(pid, 0), { code: 'ESRCH' })
  })
})

describe('a test that fails beside real peers', function () {
  this.timeout(120_000)
  let [ofTest, ofHook] = ['', '']
  const partWith = (text) =>
    ofTest.split(/\n {2}(?=peer|process)/).find((one) => one.includes(text))

  before(() => {
    const file = join(import.meta.dirname, 'diagnosis-fixture.ts')
    const { stdout } = spawnSync(process.execPath, [mocha, file], {
      encoding: 'utf8',
      timeout: 110_000,
    })
    assert.match(stdout, /1 passing.*\n +2 failing/)
    ;[, ofTest, ofHook] = stdout.split('diagnosis of ')
  })

  it("prints the machine's load", () => {
    assert.match(ofTest, /^"a suite that kills its processes fails".*\n {2}machine: load \d/)
  })

  it('prints the last events of a peer that it has stopped, and its state before that', () => {
    assert.match(
      partWith('peer own'),
      /before stop\(\).*"isLeader":true.* s leader:change leader=own/s,
    )
  })

  it('prints the state and events of peers in other processes, before a hook kills them', () => {
    assert.match(partWith('"name":"child"'), /"isLeader":true.* s leader:change leader=child/s)
    assert.match(partWith('"name":"replica"'), /"isLeader":true.* s session:open/s)
  })

  it('prints the events of a process that does not answer', () => {
    assert.match(partWith('peer hung'), /not within.* s leader:change leader=hung/s)
  })

  it('prints nothing about the stopped peers of earlier tests', () => {
    assert.doesNotMatch(ofTest, /earlier/)
  })

  it('prints the peers of a hook that fails', () => {
    assert.match(ofHook, /^"a suite whose hook fails "before all".*peer p1: .*"isLeader":true/s)
  })
})
