import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'

/** Seed 2 breaks an invariant, and seed 3 throws. */
const runSeedStub = `export const trySeed = (seed) => seed === 3 ? { seed, thrown: 'Error: a bug' } : {
  seed, marks: new Map(), operations: 1, simulatedMs: 1, recovery: {},
  broken: seed === 2 ? { invariant: 'S1', text: 'two holders', at: 1 } : undefined,
}`

describe('npm run sim', function () {
  this.timeout(120_000)
  let repository = ''
  const pathOf = (name) => join(repository, 'packages/simulator', name)

  before(() => {
    repository = mkdtempSync(join(tmpdir(), 'quorate-sim-'))
    const original = join(import.meta.dirname, '../..')
    for (const name of ['src', 'package.json'])
      cpSync(join(original, name), pathOf(name), { recursive: true })
    symlinkSync(join(original, 'node_modules'), pathOf('node_modules'), 'junction')
    writeFileSync(pathOf('src/run-seed.ts'), runSeedStub)
    writeFileSync(pathOf('failed-seeds.json'), '[]')
  })
  after(() => rmSync(repository, { recursive: true, force: true }))

  function failuresAfter(...args) {
    const { status, stdout, stderr } = spawnSync(process.execPath, [pathOf('src/main.ts'), ...args])
    assert.equal(status, 1)
    assert.match(`${stdout}`, /now in packages\/simulator\/failed-seeds.json/, `${stderr}`)
    const entries = JSON.parse(readFileSync(pathOf('failed-seeds.json'), 'utf8'))
    return entries.map(({ seed, failure }) => `${seed} ${failure}`)
  }

  it('records each seed that fails once, alone or in a range', () => {
    assert.deepEqual(failuresAfter('--seed', '2'), ['2 S1: two holders'])
    assert.deepEqual(failuresAfter('--seeds', '4'), ['2 S1: two holders', '3 Error: a bug'])
  })
})
