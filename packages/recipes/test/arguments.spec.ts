/** Argument validation that all recipes share. */
import assert from 'node:assert/strict'
import * as recipes from '@quorate/recipes'
import { checkOptions } from '../src/arguments.ts'
import { jobs } from './support/jobs.ts'

/** Exports that take no peer. */
const others = [
  'claimFenced',
  'fencedUpdate',
  'fencingHeaders',
  'isStaleToken',
  'parseFencingToken',
  'readFenced',
  'writeFenced',
]

describe('recipes without a peer', () => {
  const all = Object.entries(recipes).filter(
    ([name, value]) => typeof value === 'function' && /^[a-z]/.test(name) && !others.includes(name),
  )

  it('are all covered', () => assert.ok(all.length >= 11))

  for (const [name, recipe] of all) {
    it(`${name} says what is missing`, async () => {
      // The promise stands for a missing `await` on `createPeer`.
      for (const [peer, shown] of [
        [Promise.resolve({}), 'a promise'],
        [undefined, 'undefined'],
        [{}, '{}'],
      ]) {
        const call = async () =>
          await Reflect.apply(recipe as () => unknown, undefined, [peer, '/a'])
        const message = `peer must be what \`await createPeer()\` resolves with, got ${shown}`
        await assert.rejects(call(), { code: 'ERR_QUORATE_OPTION', message })
      }
    })
  }
})

describe('options of recipes', () => {
  it('do not show the text of an unknown option', () => {
    assert.throws(() => checkOptions({ auth: 'hush' } as object), /got "\(not shown\)"$/)
  })

  it('say that a number was given as a string', () => {
    const peer = { state: {}, jobs } as recipes.GossipPeer & recipes.KeyPeer
    const options = { permits: '3' as unknown as number }
    assert.throws(() => recipes.semaphore(peer, 'a', options), /got "3" \(a string;/)
  })

  it('reject a bare signal in place of the options', () => {
    const message = 'options must be { signal }, not the signal itself, got {}'
    const { signal } = new AbortController()
    assert.throws(() => checkOptions(signal as object), { code: 'ERR_QUORATE_OPTION', message })
    checkOptions({ signal })
  })

  it('reject an unknown option and list the valid ones', () => {
    const unknown = (field: string, there: string, given = '5') => ({
      code: 'ERR_QUORATE_OPTION',
      message: `${field} must be left out (no such option; the options are ${there}), got ${given}`,
    })
    const wrong = { timeout: 5 } as object
    const advice = 'signal; for a deadline, pass signal: AbortSignal.timeout(ms)'
    assert.throws(() => checkOptions(wrong), unknown('timeout', advice))
    assert.throws(() => checkOptions(wrong, 'entry'), unknown('timeout', `entry, ${advice}`))

    const peer = { state: {}, jobs } as recipes.GossipPeer & recipes.KeyPeer
    const { services, semaphore, doubleBarrier, queue } = recipes
    const makers: [string, (options: never) => unknown][] = [
      ['view', (options) => services(peer, 'a', options)],
      ['permits', (options) => semaphore(peer, 'a', options)],
      ['count', (options) => doubleBarrier(peer, 'a', options)],
      ['capacity', (options) => queue(peer, 'a', options)],
    ]
    for (const [option, make] of makers) {
      const options = { [option]: 1, size: 5 } as never
      assert.throws(() => make(options), unknown('size', option))
    }
  })
})
