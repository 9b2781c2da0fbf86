import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { brotliDecompressSync } from 'node:zlib'

const fixtures = join(import.meta.dirname, '../../../packages/runtime/test/storage/fixtures')

/**
 * Fills a directory with the fixture of a disk format. Each fixture is from the cluster `fixture`, and
 * is Brotli-compressed JSON that maps each file name to its bytes in Latin-1.
 */
export function unpackDirectory(format: number | string, directory: string): void {
  const archive = readFileSync(join(fixtures, `format-${format}.json.br`))
  const files: Record<string, string> = JSON.parse(brotliDecompressSync(archive).toString())
  mkdirSync(join(directory, 'store'))
  for (const [name, bytes] of Object.entries(files)) {
    writeFileSync(join(directory, name), bytes, 'latin1')
  }
}
