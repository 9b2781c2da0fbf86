/**
 * A peer starts on directories of formats 11 and 12. The commit "Test the queues of the state machine,
 * and raise the disk format" wrote both. Never regenerate them with later code.
 *
 * A single voter put four items into the queue `mail`, claimed two and failed one. It set a schedule,
 * paused the queue, put `logged` and stopped: that is format 11. Format 12 was copied during the next
 * run, which put five more items.
 */
import assert from 'node:assert/strict'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createPeer } from '@quorate/test-support/peers'
import { unpackDirectory } from './stored-directories.ts'

describe('a peer on a directory with the feature queues', function () {
  this.timeout(60_000)

  for (const [format, size] of [
    [11, 5],
    [12, 10],
  ]) {
    it(`opens format ${format} with its items, its schedule and its pause`, async () => {
      const storage = { directory: mkdtempSync(join(tmpdir(), 'quorate-queues-')), adopt: true }
      using _ = { [Symbol.dispose]: () => rmSync(storage.directory, { recursive: true }) }
      unpackDirectory(format, storage.directory)
      await using peer = await createPeer({
        cluster: 'fixture',
        discovery: { lan: false },
        storage,
      })
      await peer.ready()
      const { items, schedules, isPaused } =
        peer.jobs.queues?.get('/recipes/queues/mail') ?? assert.fail('no queue')
      assert.deepEqual([items.size, schedules.get('nightly')?.next, isPaused], [size, 4e12, true])
      const facts = [...items.values()].map(({ value, state, group, priority, attempts }) =>
        [JSON.parse(Buffer.from(value).toString()), state, group, priority, attempts].join(),
      )
      assert.deepEqual(facts.slice(0, 5), [
        'failed,failed,,0,1',
        'active,waiting,,0,1',
        'grouped,waiting,g,-1,0',
        'delayed,delayed,,0,0',
        'logged,waiting,,0,0',
      ])
    })
  }
})
