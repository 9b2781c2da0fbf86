import assert from 'node:assert/strict'
import { likelyMistakes } from '../../src/options/likely-mistakes.ts'
import type { PeerOptions } from '../../src/options/peer-options.ts'

const secret = 'q0Zr7mJ3u1xT9bVn4cK8sLw2eHf6yAd5'
const bootstrap = 'auto'

const cases: [string, Partial<PeerOptions>, string[]][] = [
  ['a first program on one machine', { bootstrap }, []],
  ['a line end after the name', { cluster: 'orders\r' }, ['cluster']],
  ['a byte order mark before the name', { cluster: '\ufefforders' }, ['cluster']],
  ['spaces inside', { cluster: 'my orders', secret: 'correct horse battery' }, []],
  ['a line end after the secret', { secret: `${secret}\n` }, ['secret']],
  ['a space before the second secret', { secret: [secret, ` ${secret}`] }, ['secret']],
  ['the bytes of a text file', { secret: Buffer.from(`${secret}\r\n`) }, ['secret']],
  ['random bytes that end in 10', { secret: Buffer.from(`${'f3'.repeat(31)}0a`, 'hex') }, []],
  ['a command as the secret', { secret: `$(echo ${secret})` }, ['secret']],
  ['a path as the second secret', { secret: [secret, '/run/secrets/orders'] }, ['secret']],
  ['a path from a home directory', { storage: '~/data' }, ['storage']],
  ['the same in the long form', { storage: { directory: '~ada/data' } }, ['storage']],
  ['a tilde later in the path', { storage: './~/PROGRA~1' }, []],
]

describe('likely mistakes in valid options', () => {
  for (const [name, options, expected] of cases) {
    it(`finds ${expected.join() || 'none'} for ${name}`, () => {
      const mistakes = likelyMistakes({ cluster: 'orders', ...options })
      assert.deepEqual(
        mistakes.map(({ option }) => option),
        expected,
      )
      for (const { option, text } of mistakes) {
        assert.ok(text.startsWith(option), text)
        assert.doesNotMatch(text, /q0Zr|yAd5|[\r\n]/)
      }
    })
  }
})
