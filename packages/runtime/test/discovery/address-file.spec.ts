import assert from 'node:assert/strict'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { integerBelow, seededRandom } from '@quorate/kernel'
import {
  maxFileAddresses,
  maxFileNames,
  parseAddressFile,
} from '../../src/discovery/address-file.ts'
import { readAddressFile } from '../../src/discovery/file-discovery.ts'

const parse = (text: string) => parseAddressFile(text, '127.0.0.1')

async function saved(bytes: Buffer) {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-addresses-'))
  writeFileSync(join(folder, 'peers'), bytes)
  return await readAddressFile(join(folder, 'peers')).finally(() =>
    rmSync(folder, { recursive: true }),
  )
}

describe('file of addresses', () => {
  it('has one address per line, and ignores comments, blanks and line endings', () => {
    const text =
      '\ufeff# peers\r\n\r\n 127.0.0.1:7400  # the first\r\n\tlocalhost:7401\n127.0.0.1:7400'
    assert.deepEqual(parse(text), { addresses: ['127.0.0.1:7400', '127.0.0.1:7401'], wrong: [] })
    assert.deepEqual(parse(''), { addresses: [], wrong: [] })
  })

  const sample = '# Zürich \u010a\r\n127.0.0.1:1\r\napp-2:2\r\n'
  for (const [form, bytes] of Object.entries({
    'UTF-16LE': Buffer.from(`\ufeff${sample}`, 'utf16le'),
    'UTF-16BE': Buffer.from(`\ufeff${sample}`, 'utf16le').swap16(),
    'a comment in Latin-1': Buffer.from('# Zürich\n127.0.0.1:1\napp-2:2', 'latin1'),
    'CR line ends': Buffer.from(sample.replaceAll('\n', '')),
    commas: Buffer.from('127.0.0.1:1, app-2:2,\n'),
    'semicolons and tabs': Buffer.from('127.0.0.1:1;\tapp-2:2;'),
    'a JSON array': Buffer.from('["127.0.0.1:1","app-2:2"]'),
  })) {
    it(`reads ${form}`, async () => {
      const expected = { addresses: ['127.0.0.1:1', 'app-2:2'], wrong: [] }
      assert.deepEqual(parse(await saved(bytes)), expected)
    })
  }

  it('is refused whole if a part of it is not text', async () => {
    const mixed = Buffer.concat([Buffer.from('127.0.0.1:1\n'), Buffer.from('app-2:2', 'utf16le')])
    await assert.rejects(saved(mixed), /zero bytes; save it as UTF-8/)
  })

  it('limits the number of host names', () => {
    const names = Array.from({ length: maxFileNames + 1 }, (_, i) => `app-${i}:1`)
    const { addresses, wrong } = parse([...names, '127.0.0.1:1'].join('\n'))
    assert.deepEqual(addresses, [...names.slice(0, -1), '127.0.0.1:1'])
    assert.match(wrong[0]?.rule ?? '', /at most 256 host names/)
  })

  it('does not show a line that may be a secret', () => {
    const { wrong } = parse('SECRET=hush\ncorrect-horse-battery-staple')
    assert.deepEqual(
      wrong.map(({ shown }) => shown),
      ['"(not shown)"', '"(not shown)"'],
    )
  })

  it('skips only invalid lines, and reports their number, rule and contents', () => {
    const { addresses, wrong } = parse('a\n127.0.0.1:1\n127.0.0.1\n10.0.0.1:7400\n127.0.0.1:2')
    assert.deepEqual(addresses, ['127.0.0.1:1', '127.0.0.1:2'])
    assert.deepEqual(
      wrong.map(({ line, shown }) => [line, shown]),
      [
        [1, '"a"'],
        [3, '"127.0.0.1"'],
        [4, '"10.0.0.1:7400"'],
      ],
    )
    for (const { rule } of wrong) assert.match(rule, /host:port, its host a loopback IPv4 address/)
  })

  it('limits the number of addresses', () => {
    const lines = Array.from({ length: maxFileAddresses + 1 }, (_, i) => `127.0.0.1:${i + 1}`)
    const { addresses, wrong } = parse([...lines, '127.0.0.1:1'].join('\n'))
    assert.equal(addresses.length, maxFileAddresses)
    assert.deepEqual(
      wrong.map(({ line }) => line),
      [maxFileAddresses + 1],
    )
    assert.match(wrong[0]?.rule ?? '', /at most 1024/)
  })

  it('yields no address from garbage, and shows little of it', () => {
    const random = seededRandom(7)
    for (let i = 0; i < 300; i++) {
      const noise = Buffer.from(Array.from({ length: 200 }, () => integerBelow(random, 256)))
      const { addresses, wrong } = parse(noise.toString('utf8'))
      assert.deepEqual(addresses, [])
      for (const { shown } of wrong) assert.ok(shown.length < 300)
    }
  })
})
