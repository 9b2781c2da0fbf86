import assert from 'node:assert/strict'
import { markdown } from '../../src/harness/markdown.ts'

describe('markdown', () => {
  it('pads a Markdown table and aligns numbers to the right', () => {
    const lines = ['| a   |   n |', '| --- | --: |', '| bcd |   1 |', '| e   | 234 |']
    const body = [
      ['bcd', '1'],
      ['e', '234'],
    ]
    assert.equal(markdown(['a', 'n'], body), lines.join('\n'))
  })
})
