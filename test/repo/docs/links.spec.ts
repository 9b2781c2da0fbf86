/** Every link in a Markdown file, and every page that a source file cites, leads to a file and heading. */
import assert from 'node:assert/strict'
import { existsSync, globSync } from 'node:fs'
import { posix } from 'node:path'
import { sourceFiles } from '../tidy/sources.ts'
import { pages, read, withoutCodeBlocks } from './markdown.ts'

interface Link {
  /** Relative to the root of the repository. */
  readonly path: string
  readonly anchor: string | undefined
}

function linksOf(page: string): Link[] {
  const prose = withoutCodeBlocks(read(page)).replaceAll(/`[^`\n]*`/g, '')
  return [...prose.matchAll(/\]\(([^)\s]+)\)/g)]
    .map(([, target = '']) => target)
    .filter((target) => !/^[a-z]+:/.test(target))
    .map((target) => {
      const [file = '', anchor] = target.split('#')
      return { path: file === '' ? page : posix.join(posix.dirname(page), file), anchor }
    })
}

/** The pages that comments and messages name, also as `PAGE#anchor` or `"Heading" in PAGE`. */
function citationsOf(file: string): Link[] {
  // A comment, or a sum of strings, can break the line between a heading and its page.
  const text = read(file).replaceAll(/\n\s*(?:\*|\/\/|#)|['`] \+\n\s*['`]/g, '')
  const citation = /(?:"([^"\n]+)" in )?\b(docs\/[\w/-]+\.md)(?:#([\w-]+))?/g
  return [...text.matchAll(citation)].map(([, heading, path = '', anchor]) => ({
    path,
    anchor: heading === undefined ? anchor : anchorOf(heading),
  }))
}

/** The anchor that GitHub derives from a heading. */
function anchorOf(heading: string): string {
  return heading
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N} _-]/gu, '')
    .replaceAll(' ', '-')
}

function anchorsOf(page: string): string[] {
  return [...withoutCodeBlocks(read(page)).matchAll(/^#+ (.+)$/gm)].map(([, heading = '']) =>
    anchorOf(heading),
  )
}

function isBroken({ path, anchor }: Link): boolean {
  return !existsSync(path) || (anchor !== undefined && !anchorsOf(path).includes(anchor))
}

describe('links in the documentation', () => {
  it('lead to existing files and headings', () => {
    const links = pages.flatMap((page) => linksOf(page).map((link) => ({ page, ...link })))
    assert.ok(links.length > 100)
    assert.deepEqual(links.filter(isBroken), [])
  })

  it('lead from the indexes to every page of the manual', () => {
    const index = 'docs/README.md'
    const linked = [index, ...linksOf(index).map(({ path }) => path)]
    for (const other of ['docs/explanation/README.md', 'docs/lan.md', 'docs/zookeeper.md']) {
      if (linked.includes(other)) linked.push(...linksOf(other).map(({ path }) => path))
    }
    const missing = pages.filter((page) => page.startsWith('docs/') && !linked.includes(page))
    assert.deepEqual(missing, [])
  })
})

describe('pages that code and manifests cite', () => {
  it('exist, with the cited headings', () => {
    const files = [
      ...sourceFiles().map(({ path }) => path),
      ...globSync([
        '.github/**/*.yml',
        'examples/*/{*,kubernetes/*}.{yml,yaml,json}',
        'test/model/promela/*.pml',
      ]),
    ]
    const cited = files.flatMap((file) => citationsOf(file).map((link) => ({ file, ...link })))
    assert.ok(cited.length > 30)
    assert.ok(cited.some(({ anchor }) => anchor !== undefined))
    assert.deepEqual(cited.filter(isBroken), [])
  })
})
