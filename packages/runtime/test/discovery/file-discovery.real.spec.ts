import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { mkdtempSync, renameSync, rmSync, utimesSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { FileDiscovery } from '../../src/discovery/file-discovery.ts'
import { manualClock } from '../support/manual-clock.ts'
import { until } from '../support/until.ts'

describe('discovery by file', () => {
  let folder: string
  let path: string

  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'quorate-'))
    path = join(folder, 'peers.txt')
  })

  afterEach(() => rmSync(folder, { recursive: true }))

  function world() {
    const clock = manualClock()
    const found: (readonly string[])[] = []
    const warnings: string[] = []
    const file = new FileDiscovery({
      path,
      from: '127.0.0.1',
      clock,
      found: (addresses) => found.push(addresses),
      warn: ({ message }) => warnings.push(message),
    })
    /** Runs one more poll, and resolves when the next one is scheduled. */
    const poll = async () => {
      await clock.advance(2_000)
      await until('the poll is done', () => clock.armed() === 1)
    }
    const open = async () => {
      file.open()
      await clock.advance(0)
      await until('the poll is done', () => clock.armed() === 1)
    }
    return { file, clock, found, warnings, poll, open }
  }

  it('reads at start, and again only when the file has changed', async () => {
    writeFileSync(path, '127.0.0.1:1 # one\n')
    const { found, warnings, open, poll, file, clock } = world()
    await open()
    await poll()
    assert.deepEqual(found, [['127.0.0.1:1']])
    writeFileSync(path, '127.0.0.1:1\n127.0.0.1:22\n')
    await poll()
    assert.deepEqual(found.at(-1), ['127.0.0.1:1', '127.0.0.1:22'])
    // Replace the file by renaming, as editors and Kubernetes do.
    writeFileSync(`${path}.new`, '127.0.0.1:3\n')
    renameSync(`${path}.new`, path)
    await poll()
    assert.deepEqual(found.at(-1), ['127.0.0.1:3'])
    assert.equal(found.length, 3)
    assert.deepEqual(warnings, [])
    assert.match(file.describe(), /peers\.txt \(1 addresses\)/)
    file.close()
    assert.equal(clock.armed(), 0)
  })

  it('detects a rewrite with the same modification time and length', async () => {
    const { found, clock, open, poll } = world()
    const writtenAt = clock.wall() / 1_000
    const write = (text: string) => {
      writeFileSync(path, text)
      utimesSync(path, writtenAt, writtenAt)
    }
    write('127.0.0.1:1')
    await open()
    write('127.0.0.1:2')
    await poll()
    assert.deepEqual(found.at(-1), ['127.0.0.1:2'])
  })

  it('rereads an unchanged file after it was unreadable', async () => {
    writeFileSync(path, '127.0.0.1:1')
    const { found, warnings, open, poll } = world()
    await open()
    renameSync(path, `${path}.away`)
    await poll()
    assert.equal(warnings.length, 1)
    renameSync(`${path}.away`, path)
    await poll()
    assert.equal(found.length, 2)
    assert.match(`${warnings.at(-1)}`, /ENOENT/)
  })

  it('warns once of a missing file, and keeps its last contents', async () => {
    const { found, warnings, open, poll } = world()
    await open()
    await poll()
    assert.deepEqual(warnings, [`discovery.file ${path}: must be a file that can be read (ENOENT)`])
    writeFileSync(path, '127.0.0.1:1')
    await poll()
    assert.deepEqual(found, [['127.0.0.1:1']])
    rmSync(path)
    await poll()
    await poll()
    assert.equal(warnings.length, 2)
    assert.equal(found.length, 1)
  })

  it('reports invalid lines with file, line and rule, and uses the valid ones', async () => {
    writeFileSync(path, 'nowhere\n127.0.0.1:1\n10.0.0.1:1\n')
    const { found, warnings, open, poll } = world()
    await open()
    await poll()
    assert.deepEqual(found, [['127.0.0.1:1']])
    assert.equal(warnings.length, 1)
    const rule =
      'host:port, its host a loopback IPv4 address that 127.0.0.1 can talk to, or a host name'
    assert.equal(
      warnings[0],
      `discovery.file ${path}: line 1 must be ${rule}, got "nowhere"; ` +
        `line 3 must be ${rule}, got "10.0.0.1:1"`,
    )
    writeFileSync(path, `${'x\n'.repeat(1_000)}127.0.0.1:2\n`)
    await poll()
    assert.deepEqual(found.at(-1), ['127.0.0.1:2'])
    assert.match(warnings[1] ?? '', /line 5 .*; and 995 more lines$/)
    assert.ok((warnings[1] ?? '').length < 1_000)
  })

  it('warns of a pipe or an oversized file without blocking', async () => {
    execFileSync('mkfifo', [path])
    const { found, warnings, open, poll } = world()
    await open()
    assert.match(warnings[0] ?? '', /must be a regular file/)
    rmSync(path)
    writeFileSync(path, '#'.repeat(65_537))
    await poll()
    assert.match(warnings[1] ?? '', /must be at most 65536 bytes long/)
    writeFileSync(path, '127.0.0.1:1\n#'.padEnd(65_536, '#'))
    await poll()
    assert.deepEqual(found, [['127.0.0.1:1']])
  })

  it('warns if the path is a directory', async () => {
    path = folder
    const { warnings, open } = world()
    await open()
    assert.match(warnings[0] ?? '', /must be a regular file/)
  })
})
