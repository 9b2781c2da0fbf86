/** A helper that packages share must not become public by accident. */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'

describe('tidy: entry points', () => {
  for (const name of ['kernel', 'replicated-state', 'cluster']) {
    it(`quorate/${name} lists its values and types by name`, () => {
      const text = readFileSync(`packages/quorate/src/${name}/index.ts`, 'utf8')
      assert.match(text, /^export \{/m)
      assert.doesNotMatch(text, /^(export|import) (type )?\*/m)
    })
  }
})
