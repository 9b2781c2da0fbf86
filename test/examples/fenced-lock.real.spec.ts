import assert from 'node:assert/strict'
import { until } from '@quorate/test-support/until'
import { ExampleProcess } from './example-process.ts'

const program = 'examples/fenced-lock/src/main.ts'

describe('examples/fenced-lock', function () {
  this.timeout(60_000)
  let story: ExampleProcess

  afterEach(() => story.kill())

  it("rejects the old holder's write, observes every step and leaves no process", async () => {
    story = new ExampleProcess(program)
    assert.deepEqual(await story.ends(), { code: 0, signal: null }, story.output)
    const lines = [
      /started three peer processes/,
      /worker-1 holds the lock, token \d+; .* is paused \(SIGSTOP\)$/m,
      /worker-2 holds the lock, token \d+: the session of worker-1 has expired$/m,
      /worker-2 writes, and the service accepts the write$/m,
      /worker-1 resumes .*: 409, token \d+ is stale: the highest seen is \d+$/m,
      /it does not hold the lock, and its signal has aborted$/m,
      /Every step was observed\.$/m,
    ]
    for (const line of lines) assert.match(story.output, line)
    assert.equal(story.hasProcesses, false)
  })

  it('pauses the holder on a system without SIGSTOP', async () => {
    story = ExampleProcess.withoutStopSignals(program)
    assert.deepEqual(await story.ends(), { code: 0, signal: null }, story.output)
    assert.match(story.output, /worker-1 resumes \(unblocked\) .*: 409, token/)
    assert.equal(story.hasProcesses, false)
  })

  it('fails when the service does not compare tokens', async () => {
    story = new ExampleProcess(program, '--sabotage')
    assert.deepEqual(await story.ends(), { code: 1, signal: null }, story.output)
    assert.match(story.output, /Not observed: the old holder's write is rejected$/m)
    assert.equal(story.hasProcesses, false)
  })

  it('leaves no process when killed, not even the paused one', async () => {
    story = new ExampleProcess(program)
    await story.prints(/is paused \(SIGSTOP\)/)
    story.signal('SIGKILL')
    await story.ends()
    await until('all processes are gone', () => !story.hasProcesses)
  })

  it('rejects an unknown argument with a message', async () => {
    story = new ExampleProcess(program, '--sabotaged')
    assert.deepEqual(await story.ends(), { code: 2, signal: null })
    assert.match(story.output, /^Unknown argument "--sabotaged"\.$/m)
  })
})
