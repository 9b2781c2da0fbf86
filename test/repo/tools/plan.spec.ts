import assert from 'node:assert/strict'
import {
  globSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, dirname, join, posix } from 'node:path'
import { allTestFiles, jobsOf, partsOf, sampleOf, turnsOf } from '@quorate/tools/testing/jobs'
import { kindOf } from '@quorate/tools/testing/kinds'
import { options, usage } from '@quorate/tools/testing/options'
import { planOf } from '@quorate/tools/testing/plan'
import { digestOf, isUnchanged, PassedParts, recordPass } from '@quorate/tools/testing/unchanged'

const filesOf = (...args: string[]) =>
  planOf(args).jobs.flatMap(({ files, transport, part = 1 }) =>
    transport !== 'quic' && part === 1 ? files : [],
  )

describe('the plan of a test run', () => {
  it('has every file exactly once, in the check, the quick run or the long one', () => {
    const runs = [['test/repo/tidy'], [], ['--long', '--everything']]
    assert.deepEqual(runs.flatMap((args) => filesOf(...args)).sort(), allTestFiles())
  })

  it("starts with the packaging and the manual's samples", () => {
    const isFragile = planOf(['--long']).jobs.map(({ name }) =>
      /^test\/repo\/(docs|packaging)\//.test(name),
    )
    assert.ok(isFragile.lastIndexOf(true) > 5)
    assert.equal(isFragile.indexOf(false), isFragile.lastIndexOf(true) + 1)
  })

  it('leaves out slow tests only in the plain quick run, and not if it has a filter', () => {
    const runs = [[], ['--full'], ['-g', 'lock'], ['--long'], ['--quick', 'packages/kernel']]
    assert.deepEqual(
      runs.map((args) => planOf(args).jobs.some(({ slowTests }) => slowTests)),
      [true, false, false, false, false],
    )
  })

  it('leaves out no slow test with --everything alone', () => {
    assert.deepEqual(planOf(['--everything']), planOf(['--full']))
  })

  it('has a help text with every option', () => {
    assert.deepEqual(usage.match(/(?<=^ {2}(-\w, )?--)[\w-]+/gm), Object.keys(options))
  })

  it('refuses to list slow tests from a part of the suite, and paths beside --failed', () => {
    assert.throws(() => planOf(['--find-slow', 'packages/kernel']), /needs the plain quick run/)
    assert.throws(() => planOf(['--failed', 'packages/kernel']), /chooses the jobs itself/)
  })

  it('has a QUIC lane in the long run, and all tests over QUIC on request', () => {
    const overQuic = (...args: string[]) =>
      planOf(args).jobs.filter((job) => job.transport === 'quic')
    assert.ok(overQuic('--long').some(({ name }) => name.includes('auto/one-host')))
    assert.deepEqual(overQuic('--long', '--everything'), planOf(['--quic']).jobs)
  })

  it('limits a job to TCP only if its file also has a job over QUIC', () => {
    const { jobs } = planOf(['--long'], () => false)
    const transportsOf = (name) =>
      jobs
        .filter((job) => job.name.startsWith(`test/integration/${name}.`))
        .map((job) => job.transport)
    assert.deepEqual(transportsOf('operations/stopping'), ['tcp', 'quic'])
    assert.deepEqual(transportsOf('network/streams'), [undefined])
  })

  it('has the files of any kind in a named folder, whether or not their inputs have changed', () => {
    assert.deepEqual(filesOf('./test/model/'), ['test/model/bootstrap.slow.spec.ts'])
  })

  it('has only the quick kinds in a named folder on request', () => {
    const quick = filesOf().filter((file) => file.startsWith('packages/simulator/'))
    assert.deepEqual(filesOf('--quick', 'packages/simulator'), quick)
  })

  it("has all tests of a package if that package's script starts it", () => {
    const all = allTestFiles()
    for (const name of readdirSync('packages')) {
      const folder = `packages/${name}`
      const { scripts } = JSON.parse(readFileSync(`${folder}/package.json`, 'utf8'))
      const [, path] = /\/testing\/main\.ts (\S+)$/.exec(scripts?.test) ?? []
      assert.ok(path, `${folder} needs a test script, or pnpm passes without running a test`)
      const tested = `${posix.join(folder, path)}/`
      assert.ok(
        all.some((file) => file.startsWith(tested)),
        `${tested} has no test`,
      )
      const own = all.filter((file) => file.startsWith(`${folder}/`))
      assert.deepEqual(
        own.filter((file) => !file.startsWith(tested)),
        [],
      )
    }
  })

  it('has smaller tests only in the plain quick run', () => {
    const runs = [[], ['--full'], ['--long', '--everything'], ['packages/kernel']]
    assert.deepEqual(
      runs.map((args) => planOf(args).size),
      ['quick', 'full', 'full', 'full'],
    )
  })

  it("has an example's test if that example's script starts it", () => {
    const all = allTestFiles()
    const workspace = readFileSync('pnpm-workspace.yaml', 'utf8')
    for (const manifest of globSync('examples/*/package.json')) {
      const folder = `examples/${basename(dirname(manifest))}`
      if (workspace.includes(`"!${folder}"`)) continue
      const { scripts } = JSON.parse(readFileSync(manifest, 'utf8'))
      const [, path] = /\/testing\/main\.ts (\S+)$/.exec(scripts?.test) ?? []
      assert.ok(path, `${folder} needs a test script, or pnpm passes without running a test`)
      assert.ok(all.includes(posix.join(folder, path)), `${path} is no test file`)
    }
  })

  it('refuses a path without tests, and a misspelt kind', () => {
    assert.throws(() => planOf(['test/mode']), /test\/mode has no test file/)
    assert.throws(() => kindOf('test/lock.raal.spec.ts'), /unknown kind "raal"/)
  })
})

for (const name of ['mutations', 'scenarios']) {
  describe(`the file of the ${name}`, () => {
    const file = `packages/simulator/test/${name}.slow.spec.ts`
    const [job] = jobsOf([file])
    const all = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10]
    const planned = (args, hasPassed) =>
      planOf(args, () => hasPassed).jobs.filter(({ files }) => files.includes(file))

    it('runs in ten parts after a change, with --everything, and if it is named', () => {
      for (const jobs of [
        planned(['--long'], false),
        planned(['--long', '--everything'], true),
        planned([file], true),
      ]) {
        assert.deepEqual(
          jobs.map(({ part }) => part),
          all,
        )
        assert.ok(jobs.every(({ isSample }) => !isSample))
      }
    })

    it('runs one part if it has passed, and the commits choose every part', () => {
      const [sample, ...others] = planned(['--long'], true)
      assert.deepEqual([sample.isSample, all.includes(sample.part), others], [true, true, []])
      const chosen = (length) => Array.from({ length }, (_, i) => sampleOf(job, `${i}`).part)
      const parts = chosen(50)
      assert.deepEqual(chosen(10), parts.slice(0, 10))
      assert.deepEqual(new Set(parts), new Set(all))
    })

    it('has passed only once every part has, with the same inputs', () => {
      const [last, ...others] = partsOf(job)
      const passed = new PassedParts()
      for (const part of [...others, ...others]) assert.equal(passed.add(part, 'a'), false)
      assert.deepEqual([passed.add(last, 'b'), passed.add(last, 'a')], [false, true])
    })
  })
}

describe('the turns of the scenarios', () => {
  const file = 'packages/simulator/test/scenarios.slow.spec.ts'
  const turnsIn = (args, hasPassed = (_file, _turn) => false) => [
    ...new Set(
      planOf(args, hasPassed).jobs.flatMap((job) => (job.files.includes(file) ? [job.turn] : [])),
    ),
  ]

  it('both run with --everything, and if the file is named', () => {
    assert.deepEqual(
      [turnsIn(['--long', '--everything']), turnsIn([file])],
      [[undefined], [undefined]],
    )
  })

  it('are chosen by the commit, in every combination with the sampled part', () => {
    assert.match(`${turnsIn(['--long'])}`, /^[12]$/)
    const [job] = jobsOf([file])
    const chosen = Array.from(
      { length: 200 },
      (_, i) => `${sampleOf(job, `${i}`).part} ${turnsOf(`${i}`)[0]}`,
    )
    assert.equal(new Set(chosen).size, 20)
  })

  it('follow each other while the inputs stay the same', () => {
    const next = (passed) => turnsIn(['--long'], (_, turn) => turn === passed)
    assert.deepEqual([next(1), next(2)], [[2], [1]])
  })

  it('do not complete each other with different parts', () => {
    const passed = new PassedParts()
    const parts = partsOf(jobsOf([file])[0])
    assert.ok(parts.every((part, i) => !passed.add({ ...part, turn: (i % 2) + 1 }, 'a')))
  })
})

describe('a test whose inputs are recorded', () => {
  const file = 'test/model/bootstrap.slow.spec.ts'
  let repository = ''
  const pathOf = (name: string) => join(repository, 'test/model/promela', name)

  beforeEach(() => {
    repository = mkdtempSync(join(tmpdir(), 'quorate-inputs-'))
    mkdirSync(pathOf(''), { recursive: true })
    writeFileSync(join(repository, 'test/passed-inputs.json'), '{}')
    writeFileSync(pathOf('list.pml'), 'a rule')
  })
  afterEach(() => rmSync(repository, { recursive: true }))

  it('is never the one that runs the seeds of the commit', () => {
    const seeds = 'packages/simulator/test/new-seeds.slow.spec.ts'
    recordPass(seeds, digestOf(seeds, repository), repository)
    assert.equal(isUnchanged(seeds, repository), false)
    assert.ok(filesOf('--long').includes(seeds))
  })

  it('has passed only once both of its turns have, with the same inputs', () => {
    const pass = (turn) => recordPass(file, digestOf(file, repository), repository, turn)
    const claims = () => [undefined, 1, 2].map((turn) => isUnchanged(file, repository, turn))
    assert.deepEqual([pass(1), pass(1), claims()], [true, false, [false, true, false]])
    writeFileSync(pathOf('list.pml'), 'another rule')
    assert.deepEqual([pass(2), claims()], [true, [false, false, true]])
    assert.deepEqual([pass(1), pass(2), claims()], [true, false, [true, false, false]])
  })

  for (const [change, make] of Object.entries({
    edited: () => writeFileSync(pathOf('list.pml'), 'another rule'),
    added: () => writeFileSync(pathOf('start.pml'), ''),
    renamed: () => renameSync(pathOf('list.pml'), pathOf('start.pml')),
  })) {
    it(`is left out after a pass, until an input is ${change}`, () => {
      assert.equal(isUnchanged(file, repository), false)
      recordPass(file, digestOf(file, repository), repository)
      assert.equal(isUnchanged(file, repository), true)
      make()
      assert.equal(isUnchanged(file, repository), false)
    })
  }
})
