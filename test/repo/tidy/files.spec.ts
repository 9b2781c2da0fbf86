import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { sourceFiles } from './sources.ts'

describe('tidy: files', () => {
  it('every index starts with a description of the package, and defines nothing', () => {
    const wrong = sourceFiles()
      .filter(({ path }) => /^packages\/[^/]+\/src\/(cluster\/)?index\.ts$/.test(path))
      .filter(
        ({ text }) =>
          !text.startsWith('/**') ||
          !text.includes('@packageDocumentation') ||
          /^export (async |abstract )?(const|let|function|class)\b/m.test(text),
      )
      .map(({ path }) => path)
    assert.deepEqual(wrong, [])
  })

  it('no test is skipped or marked as the only one', () => {
    const pattern =
      /\b(?:describe|context|it|specify)\s*\.\s*(?:only|skip)\b|\bx(?:describe|it)\b\s*\(/
    const wrong = sourceFiles()
      .filter(({ path, text }) => path.endsWith('.spec.ts') && pattern.test(text))
      .map(({ path }) => path)
    assert.deepEqual(wrong, [])
  })

  it('process warnings go through the function that survives a failing stderr', () => {
    const callers = sourceFiles()
      .filter(
        ({ path, text }) =>
          /^packages\/[^/]+\/src\//.test(path) && /process\.emitWarning\(/.test(text),
      )
      .map(({ path }) => path)
    assert.deepEqual(callers, ['packages/runtime/src/emit-warning.ts'])
  })

  it('the generated codecs match their sources', function () {
    this.timeout(60_000)
    execFileSync(process.execPath, ['packages/tools/src/generate.ts', '--check'], { stdio: 'pipe' })
  })

  it('the lock file names no registry host', () => {
    assert.doesNotMatch(readFileSync('pnpm-lock.yaml', 'utf8'), /https?:\/\//)
  })
})
