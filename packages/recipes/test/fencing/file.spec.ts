import assert from 'node:assert/strict'
import { mkdtemp, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { claimFenced, readFenced, writeFenced } from '../../src/fencing/file.ts'
import { isStaleToken } from '../../src/fencing/header.ts'

describe('a fenced file', () => {
  let folder = ''
  let path = ''

  beforeEach(async () => {
    folder = await mkdtemp(join(tmpdir(), 'quorate-fenced-'))
    path = join(folder, 'report.json')
  })

  afterEach(async () => await rm(folder, { recursive: true }))

  const read = async () => {
    const found = await readFenced(path)
    return found && [found.token, new TextDecoder().decode(found.data)]
  }

  /** The names in the folder, without the zeros that pad a token. */
  const names = async () => (await readdir(folder)).map((name) => name.replace(/-0+/, '-')).sort()
  const namesOf = (token: number) =>
    [`claim-${token}`, `fence-${token}`, 'fence.generation'].map((end) => `report.json.${end}`)

  it('a reader finds what the last holder wrote last', async () => {
    assert.equal(await read(), undefined)
    await writeFenced(path, 'a', 9n)
    await writeFenced(path, 'b', 9n)
    assert.deepEqual(await read(), [9n, 'b'])
    await writeFenced(path, new TextEncoder().encode('c'), 10n)
    assert.deepEqual(await read(), [10n, 'c'])
    assert.deepEqual(await names(), namesOf(10), 'superseded versions are removed')
  })

  it('an ordinary file at the path is refused until it is imported', async () => {
    await writeFile(path, 'a year of entries')
    const refusal = {
      code: 'ERR_QUORATE_OPTION',
      message: /import it once with `await writeFenced/,
    }
    await assert.rejects(claimFenced(path, 7n), refusal)
    await assert.rejects(readFenced(path), refusal)
    assert.deepEqual(await names(), ['report.json'])
    await writeFenced(path, await readFile(path), 0n)
    await claimFenced(path, 7n)
    assert.deepEqual(await read(), [7n, 'a year of entries'])
    await assert.rejects(writeFenced(path, await readFile(path), 0n), isStaleToken)
  })

  it('an empty ordinary file has nothing to import', async () => {
    await writeFile(path, '')
    await claimFenced(path, 7n)
    assert.deepEqual(await read(), [7n, ''])
  })

  it('an old holder is refused, and changes nothing', async () => {
    await writeFenced(path, 'new', 10n)
    const isStale = {
      code: 'ERR_QUORATE_STALE_TOKEN',
      data: { what: path, token: 9n, highest: 10n },
    }
    await assert.rejects(writeFenced(path, 'old', 9n), isStale)
    assert.deepEqual(await read(), [10n, 'new'])
    assert.deepEqual(await names(), ['report.json.claim-10', 'report.json.fence-10'])
  })

  it('a late write by a paused old holder is never read', async () => {
    await writeFenced(path, 'old', 9n)
    const name = `report.json.fence-${'9'.padStart(19, '0')}`
    const draft = join(folder, 'draft')
    await rename(join(folder, name), draft)
    await writeFenced(path, 'new', 10n)
    await rename(draft, join(folder, name))
    assert.deepEqual(await read(), [10n, 'new'])
    await writeFenced(path, 'newer', 10n)
    assert.deepEqual(await names(), namesOf(10), 'the next write removes it')
  })

  it('among concurrent writers, the highest token wins', async () => {
    const tokens = Array.from({ length: 20 }, (_, i) => BigInt(i + 1))
    await Promise.allSettled(tokens.map((token) => writeFenced(path, String(token), token)))
    assert.deepEqual(await read(), [20n, '20'])
    assert.deepEqual(await names(), namesOf(20), 'no draft is left')
  })

  it('a claim rejects earlier holders and keeps the content', async () => {
    const isStale = { code: 'ERR_QUORATE_STALE_TOKEN' }
    await claimFenced(path, 8n)
    assert.deepEqual(await read(), [8n, ''])
    await writeFenced(path, 'a', 9n)
    await claimFenced(path, 10n)
    await claimFenced(path, 10n)
    await assert.rejects(writeFenced(path, 'late', 9n), isStale)
    await assert.rejects(claimFenced(path, 9n), isStale)
    assert.deepEqual(await read(), [10n, 'a'])
    await writeFenced(path, 'b', 11n)
    assert.deepEqual(await names(), namesOf(11), 'nothing is left of older claims')
  })

  it('an interrupted claim rejects old holders and keeps their data', async () => {
    await writeFenced(path, 'a', 9n)
    await writeFile(`${path}.claim-${'10'.padStart(19, '0')}`, '')
    await assert.rejects(writeFenced(path, 'late', 9n), { code: 'ERR_QUORATE_STALE_TOKEN' })
    assert.deepEqual(await read(), [9n, 'a'])
    await claimFenced(path, 11n)
    assert.deepEqual(await read(), [11n, 'a'])
  })

  it('claim, read, then write loses no write of an old holder', async () => {
    let count = 0
    for (let round = 0; round < 12; round++) {
      const one = join(folder, `${round}`)
      const text = async () => new TextDecoder().decode((await readFenced(one))?.data)
      const written: string[] = []
      const holders: Promise<void>[] = []
      const begin = (token: number) => {
        const stale = (error: unknown) => assert.ok(isStaleToken(error), String(error))
        holders.push(hold(token).catch(stale))
      }
      const hold = async (token: number) => {
        // Start the next holder partway through, at a different step each time.
        let steps = (round + token) % 6
        const step = () => {
          if (steps-- === 0 && token < 8) begin(token + 1)
        }
        step()
        const claimed = claimFenced(one, BigInt(token))
        step()
        await claimed
        for (const part of ['a', 'b']) {
          const before = await text()
          step()
          const writing = writeFenced(one, `${before} ${token}${part}`, BigInt(token))
          step()
          await writing
          written.push(`${token}${part}`)
        }
      }
      begin(1)
      for (const holder of holders) await holder
      const found = (await text()).split(' ')
      for (const each of written) assert.ok(found.includes(each), `${each} is lost: ${found}`)
      count += written.length
    }
    assert.ok(count > 24, `${count} were written`)
  })

  it('files of others are not touched', async () => {
    const other = join(folder, 'report')
    await writeFenced(other, 'other', 1n)
    await writeFenced(path, 'own', 2n)
    assert.deepEqual(await names(), [
      'report.claim-1',
      'report.fence-1',
      'report.json.claim-2',
      'report.json.fence-2',
    ])
    assert.deepEqual((await readFenced(other))?.token, 1n)
  })

  it('an invalid token is rejected', async () => {
    await assert.rejects(writeFenced(path, 'a', -1n), { code: 'ERR_QUORATE_OPTION' })
    await assert.rejects(writeFenced(path, 'a', 2n ** 63n), { code: 'ERR_QUORATE_OPTION' })
  })
})
