import assert from 'node:assert/strict'
import { stderrLogger } from '../src/terminal/logger.ts'

describe("the command's log", () => {
  function lineOf(isJson: boolean, message: string): string {
    const lines = []
    const logger = stderrLogger({ isJson, note: (line) => lines.push(line) }, 'warn')
    logger.warn({ source: 'discovery', err: new Error('no peer') }, message)
    return lines.join()
  }

  it('shows a cause once', () => {
    assert.match(lineOf(false, 'no peer'), / warn no peer source="discovery"$/)
    assert.match(lineOf(false, 'a job failed'), / a job failed source="discovery" err="no peer"$/)
  })

  it('keeps every field in JSON', () => {
    assert.equal(JSON.parse(lineOf(true, 'no peer')).err, 'no peer')
  })
})
