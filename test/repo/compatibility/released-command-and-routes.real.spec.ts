import assert from 'node:assert/strict'
import { versions } from '@quorate/test-support/released'
import { root } from '@quorate/tools/root.js'
import { type Probed, probe } from './probe.ts'
import { recordOf } from './records.ts'

describe('the released command and dashboard', function () {
  this.timeout(180_000)
  const madeUpRoutes = ['GET /?view=made-up', 'POST / made-up', 'DELETE /']
  let current: Probed

  before(async () => {
    const routes = versions.flatMap((version) => recordOf(version).routes)
    current = await probe(root, [...routes, ...madeUpRoutes])
  })

  for (const version of versions) {
    for (const [part, title] of [
      ['command', 'the command still has the subcommands, flags and variables'],
      ['routes', 'the dashboard still answers the routes'],
    ] as const) {
      const released = recordOf(version)[part]
      if (released.length === 0) continue
      it(`${title} that ${version} added`, () => {
        const missing = released.filter((one) => !current[part].includes(one))
        assert.deepEqual(missing, [])
      })
    }
  }

  it('a route that does not exist is not counted as answered', () => {
    const answered = madeUpRoutes.filter((route) => current.routes.includes(route))
    assert.deepEqual(answered, [])
  })
})
