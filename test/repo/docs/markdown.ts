/** Finds the Markdown files of the repository and reads their headings, tables and code blocks. */
import assert from 'node:assert/strict'
import { globSync, readFileSync } from 'node:fs'

export const pages: readonly string[] = pagesIn('.')

export function pagesIn(folder: string): string[] {
  const patterns = ['*.md', 'docs/**/*.md', '{packages,examples}/*/README.md', 'test/README.md']
  return globSync(patterns, { cwd: folder })
    .map((path) => path.replaceAll('\\', '/'))
    .sort()
}

export function read(path: string): string {
  return readFileSync(path, 'utf8').replaceAll('\r\n', '\n')
}

/** The text of all files that match a pattern. Fails if none does, for example after a move. */
export function readAll(pattern: string | string[]): string {
  const paths = globSync(pattern)
  assert.ok(paths.length > 0, `no file matches ${pattern}`)
  return paths.map(read).join('\n')
}

/** The words of a file, as `wc -w` counts them. */
export function wordsOf(path: string): string[] {
  return read(path).trim().split(/\s+/)
}

export function withoutCodeBlocks(text: string): string {
  return text.replaceAll(/^```[\s\S]*?^```$/gm, '')
}

/** The text between a heading, such as `## Events`, and the next heading. */
export function section(text: string, heading: string): string {
  const [, below] = `\n${withoutCodeBlocks(text)}`.split(`\n${heading}\n`)
  assert.ok(below !== undefined, `the heading "${heading}" is missing`)
  return below.split(/^#/m)[0] ?? ''
}

/** The cells of every table row, including header rows. */
export function tableRows(text: string): string[][] {
  return text
    .split('\n')
    .filter((line) => line.startsWith('|'))
    .map((line) => line.split('|').slice(1, -1))
    .map((cells) => cells.map((cell) => cell.trim()))
}

/** The contents of the code spans in a text. */
export function codeSpans(text: string): string[] {
  return [...text.matchAll(/`([^`]+)`/g)].map(([, span = '']) => span)
}

/** The names in the first column of all tables in a text, sorted. */
export function documentedNames(text: string): string[] {
  return tableRows(text)
    .flatMap(([first = '']) => codeSpans(first))
    .sort()
}

export function sortedSet(names: Iterable<string>): string[] {
  return [...new Set(names)].sort()
}
