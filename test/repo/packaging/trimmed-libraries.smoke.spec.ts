import assert from 'node:assert/strict'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { bundle } from '@quorate/tools/packaging/bundle'

describe('a build of the runtime', () => {
  let root: string

  beforeEach(() => {
    root = mkdtempSync(join(tmpdir(), 'quorate-trimmed-'))
  })

  afterEach(() => rmSync(root, { recursive: true }))

  it('fails, and names the edits and stubs that found no module', async () => {
    const index = 'packages/runtime/src/index.ts'
    const files = {
      [index]: "import 'mortice/dist/src/node.js'; import '@libp2p/logger'",
      'node_modules/mortice/dist/src/node.js': 'export default 1',
    }
    for (const [path, text] of Object.entries(files)) {
      mkdirSync(dirname(join(root, path)), { recursive: true })
      writeFileSync(join(root, path), text)
    }
    const built = bundle({ root, entryPoints: { index }, output: join(root, 'dist'), external: [] })
    await assert.rejects(built, ({ message }: Error) => {
      assert.match(message, /^no bundled module matches .*noise.*as-sha256/)
      assert.doesNotMatch(message, /mortice|logger/)
      return true
    })
  })
})
