import assert from 'node:assert/strict'
import { pathProblem } from '@quorate/replicated-state'
import * as fc from 'fast-check'
import { pathSegment } from '../../src/state/path-segment.ts'

/** Applications have stored keys under these names. Never edit a row to make the test pass. */
const stored = [
  ['ada', 'ada'],
  ['Ada Lovelace?é=茶🍵', 'Ada Lovelace?é=茶🍵'],
  ['.', '%2E'],
  ['..', '%2E.'],
  ['a.b', 'a.b'],
  ['/a/b', '%2Fa%2Fb'],
  ['%2F', '%252F'],
  ['%%', '%25%25'],
  ['\0\n\x7f\x9f', '%00%0A%7F%9F'],
  ['\udf75\ud83c', '%uDF75%uD83C'],
  ['', '%%e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855'],
  [
    'x'.repeat(201),
    'xxxxxxxxxxxxxxxxxxxx%%c3c5341496a657eba2957cea7a62e38afff86438d5b31fb1f78505331c081cfd',
  ],
  [
    '茶'.repeat(67),
    '茶茶茶茶茶茶茶茶茶茶茶茶茶茶茶茶茶茶茶茶%%9a712f097b1e4c0954aeda25b1fa4a4902a8c93477510a9aa91a6e5e13f386f2',
  ],
  [
    '/'.repeat(67),
    '%2F%2F%2F%2F%2F%2F%2F%2F%2F%2F%2F%2F%2F%2F%2F%2F%2F%2F%2F%2F%%cd8f868e0e4b7d7c1d6303be6333b5efad3b321e8da85358ba6d3df155cd8594',
  ],
  [
    `.${'🍵'.repeat(50)}`,
    '%2E🍵🍵🍵🍵🍵🍵🍵🍵🍵%uD83C%%9f18824be1dba46758a12ee1bb79bf0d9991af6985259fb27f4e150572c4bc7c',
  ],
  ['x'.repeat(200), 'x'.repeat(200)],
]

/** What escaping and hashing treat specially, and what their results consist of. */
const pieces = [...'./%u2EFa茶🍵\0\x85', '\ud83c', '\udf75', '\ufffd', '%%', '%2F', '%uD83C']
const piece = fc.constantFrom(...pieces)
const text = fc
  .tuple(piece, fc.nat(210), fc.string({ unit: piece, maxLength: 4 }))
  .map(([start, count, end]) => start.repeat(count) + end)

describe('pathSegment', () => {
  it('gives the segments that applications have stored', () => {
    for (const [text, segment] of stored) assert.equal(pathSegment(text), segment)
  })

  it('gives one valid segment of at most 200 bytes', async () => {
    const isValid = (text) => {
      const segment = pathSegment(text)
      assert.equal(pathProblem(`/${segment}`), undefined)
      assert.ok(!segment.includes('/') && Buffer.byteLength(segment) <= 200, segment)
    }
    const examples = [[''], ['\ud83c'.repeat(1_000)], ['x'.repeat(10_000_000)]]
    await fc.assert(fc.property(text, isValid), { seed: 1, numRuns: 2_000, examples })
  })

  it('gives different segments for different texts, also for texts that look like segments', async () => {
    const ends = ['', ...pieces].flatMap((a) => ['', ...pieces].map((b) => a + b))
    const texts = ['', 'x'.repeat(197), 'x'.repeat(300)].flatMap((start) =>
      ends.map((end) => start + end),
    )
    texts.push(...(await fc.sample(text, { seed: 2, numRuns: 1_000 })))
    const all = new Set([...texts, ...texts.map(pathSegment)])
    assert.equal(new Set([...all].map(pathSegment)).size, all.size)
  })

  it('refuses what is not a string, because 7 and "7" would be one key', () => {
    for (const value of [7, undefined, null, ['a']]) {
      assert.throws(() => pathSegment(value), {
        code: 'ERR_QUORATE_OPTION',
        message: /text must be a string.*String\(id\)/,
      })
    }
  })
})
