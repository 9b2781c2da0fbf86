import assert from 'node:assert/strict'
import { setTimeout as delay } from 'node:timers/promises'
import { until } from '@quorate/test-support/until'
import { ExampleProcess } from './example-process.ts'

const program = 'examples/local-cluster/src/main.ts'
const hangMs = 120_000

describe('examples/local-cluster', function () {
  this.timeout(180_000)
  let tour: ExampleProcess

  afterEach(() => tour.kill())

  it('observes every step and leaves no process', async () => {
    tour = new ExampleProcess(program)
    assert.deepEqual(await tour.ends(hangMs), { code: 0, signal: null }, tour.output)
    const lines = [
      /^form .*"expect: 5"/m,
      /\d ms {2}from a cold start to a running cluster; each peer knows all five$/m,
      /every watch shows all five$/m,
      /all five agree on the leader: worker-\d+, in term \d+$/m,
      /^crash .*Kill the leader, worker-\d+, with kill -9/m,
      /\d ms {2}every survivor reports the new leader, worker-\d+ \(term \d+\)$/m,
      /\d ms {2}the next write is acknowledged$/m,
      /\d ms {2}every survivor's watch reports that the dead peer's key was deleted$/m,
      /[\d,]+ acknowledged writes: none lost, none applied twice$/m,
      /^join /m,
      /\d ms {2}worker-\d+ has started, joined and caught up$/m,
      /its copy is complete: [\d,]+ keys at revision [\d,]+, equal to a survivor's$/m,
      /^pause .*Pause the leader, worker-\d+, with SIGSTOP/m,
      /\d ms {2}every other peer reports the new leader, worker-\d+ \(term \d+\)$/m,
      /^wake .*SIGCONT/m,
      /\d ms {2}it has stepped down on its own and follows worker-\d+$/m,
      /[\d,]+ samples of isLeader: never true after its lease expired$/m,
      /its session survived the pause/m,
      /^leave /m,
      /the other 4 stop together; all keys are deleted$/m,
      /all processes have exited on their own$/m,
      /^Every step was observed, in [\d.]+ s\.$/m,
    ]
    for (const line of lines) assert.match(tour.output, line)
    assert.equal(tour.hasProcesses, false)
  })

  it('passes on a machine that stalls during the start, and for a whole session during the pause', async () => {
    tour = new ExampleProcess(program)
    await tour.prints(/^form /m)
    tour.signalGroup('SIGSTOP')
    await delay(13_000)
    tour.signalGroup('SIGCONT')
    await tour.prints(/^pause [\s\S]*reports the new leader/m)
    tour.signal('SIGSTOP')
    await delay(9_000)
    tour.signal('SIGCONT')
    assert.deepEqual(await tour.ends(hangMs), { code: 0, signal: null }, tour.output)
    assert.equal(tour.hasProcesses, false)
  })

  it('pauses and wakes the leader on a system without SIGSTOP', async () => {
    tour = ExampleProcess.withoutStopSignals(program)
    assert.deepEqual(await tour.ends(hangMs), { code: 0, signal: null }, tour.output)
    assert.match(tour.output, /^pause .*a blocking call/m)
    assert.match(tour.output, /never true after its lease expired$/m)
    assert.doesNotMatch(tour.output, /SIGSTOP|SIGCONT/)
    assert.equal(tour.hasProcesses, false)
  })

  for (const [step, what] of [
    ['crash', /every survivor/],
    ['wake', /worker-\d+ reports the new leader/],
  ] as const) {
    it(`fails and names the step "${step}" when it is sabotaged`, async () => {
      tour = new ExampleProcess(program, '--sabotage', step)
      assert.deepEqual(await tour.ends(hangMs), { code: 1, signal: null }, tour.output)
      assert.match(tour.output, new RegExp(`^Not observed in step "${step}": `, 'm'))
      assert.ok(what.test(tour.output), tour.output)
      assert.doesNotMatch(tour.output, /Every step was observed/)
      assert.equal(tour.hasProcesses, false)
    })
  }

  it('Ctrl-C in the middle leaves no process', async () => {
    tour = new ExampleProcess(program)
    await tour.prints(/^crash /m)
    tour.signalGroup('SIGINT')
    assert.deepEqual(await tour.ends(hangMs), { code: 130, signal: null }, tour.output)
    assert.equal(tour.hasProcesses, false)
  })

  it('SIGTERM of the tour alone leaves no process', async () => {
    tour = new ExampleProcess(program)
    await tour.prints(/^form /m)
    tour.signal('SIGTERM')
    assert.deepEqual(await tour.ends(hangMs), { code: 143, signal: null }, tour.output)
    assert.equal(tour.hasProcesses, false)
  })

  it('leaves no process when killed, not even the paused one', async () => {
    tour = new ExampleProcess(program)
    await tour.prints(/^pause [\s\S]*reports the new leader/m)
    tour.signal('SIGKILL')
    await tour.ends(hangMs)
    await until('all processes are gone', () => !tour.hasProcesses)
  })

  it('--keep leaves the cluster running and prints its events until Ctrl-C', async () => {
    tour = new ExampleProcess(program, '--keep')
    await tour.prints('Press Ctrl-C to stop.')
    const pids = [...tour.output.matchAll(/^ {2}kill -9 (\d+) /gm)].map(([, pid]) => Number(pid))
    assert.equal(pids.length, 5)
    const [victim = 0] = pids
    process.kill(victim, 'SIGKILL')
    await tour.prints(new RegExp(`worker-\\d+ +watch: delete /workers/worker-${victim}`))
    tour.signalGroup('SIGINT')
    assert.deepEqual(await tour.ends(hangMs), { code: 0, signal: null }, tour.output)
    assert.equal(tour.hasProcesses, false)
  })

  it('rejects an unknown argument with a message', async () => {
    tour = new ExampleProcess(program, '--kepe')
    assert.deepEqual(await tour.ends(hangMs), { code: 2, signal: null })
    assert.match(tour.output, /^Unknown argument "--kepe"\.$/m)
    assert.match(tour.output, /--keep +leave the cluster running/)
  })

  it('rejects an unknown step with a message that lists the steps', async () => {
    tour = new ExampleProcess(program, '--sabotage', 'lunch')
    assert.deepEqual(await tour.ends(hangMs), { code: 2, signal: null })
    assert.match(tour.output, /form, crash, join, pause, wake, leave\), got "lunch"\.$/m)
  })
})
