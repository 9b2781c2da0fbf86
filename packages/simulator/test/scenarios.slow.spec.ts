import assert from 'node:assert/strict'
import { hash } from 'node:crypto'
import { electionScenarios, scenarios } from '../src/scenarios/all.ts'
import { runScenario, type Scenario, slugOf } from '../src/scenarios/scenario.ts'

describe('scenarios', function () {
  // Some scenarios simulate hours, which is slow on a busy machine.
  this.timeout(0)

  it('have unique names', () => {
    assert.equal(new Set(scenarios.map(slugOf)).size, scenarios.length)
  })

  it('fail with a reason when a wait times out or an invariant is violated', () => {
    const waiting: Scenario = {
      name: 'times out',
      run: (begin) => void begin().until('a peer leads', () => false, 10),
    }
    assert.equal(runScenario(waiting), 'not true within 10 ms: a peer leads')
    const violating: Scenario = {
      name: 'violates an invariant',
      run: (begin) => {
        const script = begin()
        script.bootstrap()
        script.simulation.report('L1', 'on purpose')
        script.conclude()
      },
    }
    assert.equal(runScenario(violating), 'L1: on purpose')
  })

  it('fail if a checker reports during their last step', () => {
    const late: Scenario = {
      name: 'ends with a violation',
      run: (begin) => begin().simulation.report('L1', 'on purpose'),
    }
    assert.equal(runScenario(late), 'L1: on purpose')
  })

  it('are deterministic', () => {
    const digests = [1, 2].map(() => {
      let digest = ''
      runScenario({
        name: 'bootstraps',
        run: (begin) => {
          const script = begin()
          script.bootstrap()
          script.conclude()
          digest = script.simulation.trace.digest
        },
      })
      return digest
    })
    assert.notEqual(digests[0], '')
    assert.equal(digests[0], digests[1])
  })

  for (const [i, algorithm] of (['bully', 'ring'] as const).entries()) {
    describe(algorithm, () => {
      for (const scenario of scenarios) {
        const test = it(scenario.name, () => {
          const failure = runScenario(scenario, { algorithm })
          const hint = `npm run sim -- --scenario ${slugOf(scenario)} --algorithm ${algorithm}`
          assert.equal(failure, undefined, `${failure}; to see it: ${hint}`)
        })
        // Plain `.ci/run` takes one turn. Each turn has about half of the scenarios under each algorithm.
        const turn = ((hash('sha256', scenario.name, 'buffer')[0] + i) % 2) + 1
        if (!electionScenarios.includes(scenario)) Object.assign(test, { turn })
      }
    })
  }
})
