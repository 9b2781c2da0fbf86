/** Rewrites the documentation's tables and chart from measured samples. */
import { readFileSync, writeFileSync } from 'node:fs'
import { chartOf } from './chart.ts'
import { failoverCells, ratioCells, readmeCells, readmeHeadlines, resultsOf } from './headline.ts'
import type { Measured } from './table.ts'

type Rows = readonly (readonly string[])[]

const root = new URL('../../../../../', import.meta.url)

/** Each file's new text, by its path in the repository. @throws Error if a page lacks its table. */
export function pagesOf(measured: readonly Measured[]): Map<string, string> {
  const results = resultsOf(measured)
  const page = (path: string, heading: string, ...tables: readonly Rows[]) =>
    [path, withTables(readFileSync(new URL(path, root), 'utf8'), heading, tables)] as const
  return new Map([
    page(
      'README.md',
      '## Headline figures',
      failoverCells(measured),
      resultsOf(measured, readmeHeadlines).map(readmeCells),
    ),
    page(
      'docs/explanation/performance.md',
      '## Compared with ZooKeeper and etcd',
      results.map(ratioCells),
    ),
    ['docs/results/ratios.svg', chartOf(results)],
  ])
}

export function saveFile(path: string, text: string): void {
  writeFileSync(new URL(path, root), text)
}

/** Replaces the bodies of the first tables in the section with this heading, and keeps their heads. */
export function withTables(page: string, heading: string, tables: readonly Rows[]): string {
  const lines = page.split('\n')
  const section = lines.indexOf(heading)
  let from = section + 1
  for (const rows of tables) {
    const head = lines.findIndex((line, i) => i >= from && /^[|#]/.test(line))
    if (section < 0 || lines[head]?.startsWith('|') !== true) {
      throw new Error(`a table is missing under "${heading}"; restore it before saving results`)
    }
    const body = head + 2
    let end = body
    while (lines[end]?.startsWith('|')) end++
    lines.splice(body, end - body, ...rows.map((cells) => `| ${cells.join(' | ')} |`))
    from = body + rows.length
  }
  return lines.join('\n')
}
