import assert from 'node:assert/strict'
import { StateCopy } from '@quorate/replicated-state'
import { partIn } from '../../src/admin/copy-scope.ts'
import { contentsOf } from '../../src/auto/meetings/contents.ts'

describe('a replica that has a paused queue and no key', () => {
  const replica = new StateCopy()
  for (const name of ['mail', 'mails'])
    replica.queues.open(`/recipes/queues/${name}`).setPaused(true)

  it('has data, so no empty cluster takes precedence', () => {
    const { tree, sessions } = replica
    assert.equal(contentsOf({ replica, tree, sessions } as never, true), 'data')
  })

  it('copies the queues of a subtree with it', () => {
    const count = (path, depth) => partIn(replica, { paths: [path], depth })?.queues.length
    const paths = ['/', '/recipes/queues', '/recipes/queues/mail', '/app']
    assert.deepEqual(
      paths.map((path) => count(path, 'subtree')),
      [2, 2, 1, 0],
    )
    assert.equal(count('/recipes/queues', 'children'), 0)
  })
})
