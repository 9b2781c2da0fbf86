import assert from 'node:assert/strict'
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { moveAside } from '../src/backup/other-cluster.ts'

describe('a file that a backup is about to replace', () => {
  let folder = ''
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'quorate-aside-'))
  })
  afterEach(() => rmSync(folder, { recursive: true }))

  const headerOf = (clusterId: string) =>
    JSON.stringify({ format: 'quorate-backup', version: 99, cluster: 'c', clusterId })
  const replace = (content: string) => {
    writeFileSync(join(folder, 'b'), content)
    return moveAside(join(folder, 'b'), 'own')
  }

  it('stays if it is of the same cluster, or no backup', async () => {
    for (const content of [headerOf('own'), '', 'text'])
      assert.equal(await replace(content), undefined)
  })

  it('is kept once for each other cluster, in its folder, whatever its id or format', async () => {
    for (let i = 0; i < 10; i++) {
      for (const id of ['a', '../x', '__/x']) await replace(`\ufeff${headerOf(id)}${i}`)
    }
    assert.deepEqual(readdirSync(folder).sort(), ['b.___x', 'b.___x_', 'b.a'])
    assert.match(readFileSync(join(folder, 'b.a'), 'utf8'), /9$/)
  })
})
