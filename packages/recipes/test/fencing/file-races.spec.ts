/** Fenced files under the worst listings that POSIX allows: without any name that changed meanwhile. */
import assert from 'node:assert/strict'
import fs from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { skipOn } from '@quorate/kernel/skip-on'
import { claimFenced, readFenced, writeFenced } from '../../src/fencing/file.ts'
import { isStaleToken } from '../../src/fencing/header.ts'

const { readdir, link, rename } = fs.promises
const { platform } = process

type Step = () => unknown

describe('a fenced file that changes during a call', () => {
  let folder: string
  let path: string

  beforeEach(() => {
    folder = fs.mkdtempSync(join(tmpdir(), 'quorate-fenced-'))
    path = join(folder, 'report.json')
  })

  afterEach(() => {
    replace({ readdir, link, rename })
    Object.defineProperty(process, 'platform', { value: platform })
    fs.rmSync(folder, { recursive: true })
  })

  function replace(functions: object): void {
    Object.assign(fs.promises, functions)
    syncBuiltinESMExports()
  }

  /** Runs one step in the middle of each of the next listings. The steps' own listings are exact. */
  function duringListings(steps: Step[]): void {
    const entries = () =>
      fs.readdirSync(folder).map((name) => `${name}/${fs.statSync(join(folder, name)).ino}`)
    const interrupted = async () => {
      const before = entries()
      replace({ readdir })
      await steps.shift()?.()
      replace({ readdir: interrupted })
      return entries()
        .filter((entry) => before.includes(entry))
        .map((entry) => entry.split('/')[0])
    }
    replace({ readdir: interrupted })
  }

  const dataFile = (token: number) => `${path}.fence-${String(token).padStart(19, '0')}`
  const read = async () => {
    const found = await readFenced(path)
    return found && new TextDecoder().decode(found.data)
  }

  it('is found although a new holder takes over during each of many listings', async () => {
    await writeFenced(path, '1', 1n)
    duringListings([2, 3, 4, 5, 6].map((n) => () => writeFenced(path, String(n), BigInt(n))))
    assert.equal(await read(), '6')
  })

  it('is found although its holder replaces it during each listing', async () => {
    await writeFenced(path, 'a', 1n)
    duringListings(Array.from({ length: 6 }, () => () => writeFenced(path, 'a', 1n)))
    assert.equal(await read(), 'a')
  })

  it('is not mistaken for the late write of an old holder', async () => {
    await writeFenced(path, 'new', 5n)
    fs.writeFileSync(dataFile(1), 'late')
    const takeOver = (token: bigint) => async () => {
      await writeFenced(path, 'new', token)
      fs.writeFileSync(dataFile(1), 'late')
    }
    duringListings([takeOver(6n), takeOver(7n)])
    assert.equal(await read(), 'new')
  })

  for (let listing = 0; listing < 6; listing++) {
    const skipped = () => Array.from({ length: listing }, (): Step => () => {})

    it(`keeps its data when a slow write lands during listing ${listing + 1} of a claim`, async () => {
      await writeFenced(path, 'first', 1n)
      const [begun, disk] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()]
      async function* slowData() {
        begun.resolve()
        await disk.promise
        yield 'second'
      }
      const isAccepted = writeFenced(path, slowData() as unknown as string, 2n).then(
        () => true,
        (error) => (isStaleToken(error) ? false : Promise.reject(error)),
      )
      await begun.promise
      const land = () => {
        disk.resolve()
        return isAccepted
      }
      duringListings([...skipped(), land])
      await claimFenced(path, 3n)
      // A step that the claim has not reached would make the write wait for itself.
      replace({ readdir })
      const allowed = (await land()) ? ['second'] : ['first', 'second']
      assert.ok(allowed.includes((await read()) ?? ''))
    })
  }

  it('keeps a write that overtakes a claim with the same token', async () => {
    await writeFenced(path, 'old', 1n)
    replace({
      link: async (draft: string, target: string) => {
        await writeFenced(path, 'new', 2n)
        await link(draft, target)
      },
    })
    await claimFenced(path, 2n)
    assert.equal(await read(), 'new')
  })

  it('is claimed on a file system without hard links', async () => {
    await writeFenced(path, 'a', 1n)
    replace({ link: () => Promise.reject(Object.assign(new Error(), { code: 'ENOTSUP' })) })
    await claimFenced(path, 2n)
    assert.equal(fs.readFileSync(dataFile(2), 'utf8'), 'a')
  })

  it('is written on Windows once a reader has closed it', async () => {
    Object.defineProperty(process, 'platform', { value: 'win32' })
    let refusals = 2
    replace({
      rename: async (draft: string, target: string) => {
        if (refusals-- > 0) throw Object.assign(new Error(), { code: 'EPERM' })
        await rename(draft, target)
      },
    })
    await writeFenced(path, 'a', 1n)
    assert.equal(await read(), 'a')
  })

  it('is read, and refuses old tokens, in a stored layout without claim files', async () => {
    fs.writeFileSync(dataFile(9), 'released')
    assert.equal(await read(), 'released')
    await assert.rejects(writeFenced(path, 'old', 8n), isStaleToken)
    assert.equal(fs.readdirSync(folder).length, 1, 'reading and refusing write nothing')
  })

  it('is not claimed as empty when its data file is a broken link', async function () {
    skipOn(this, { win32: 'a symbolic link needs a privilege' })
    fs.symlinkSync(join(folder, 'unmounted'), dataFile(9))
    await assert.rejects(claimFenced(path, 10n), { code: 'ENOENT' })
  })
})
