/** What the Fastify and NestJS examples have in common: a database, a report, an export and a stream. */
import assert from 'node:assert/strict'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import { uniqueCluster } from '@quorate/test-support/peers'
import { until } from '@quorate/test-support/until'
import { count } from '../frameworks/replicas.ts'
import { exampleStarter } from './example-process.ts'

interface Example {
  readonly program: () => string
  /** The path that precedes the routes. */
  readonly prefix?: string
  /** Asks for a report, unless a schedule starts them. */
  readonly order?: (url: string) => Promise<unknown>
}

export function itStartsAndStopsSafely({ program, prefix = '', order }: Example): void {
  const start = exampleStarter()
  let folder: string

  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'quorate-database-'))
  })

  afterEach(() => rmSync(folder, { recursive: true, force: true }))

  it('refuses to start in production without its variables', async () => {
    const app = start({ program: program(), env: { NODE_ENV: 'production', PORT: '0' } })
    assert.deepEqual(await app.ends(), { code: 1, signal: null }, app.output)
    assert.match(app.output, /needs a host, a secret and a choice of storage.*QUORATE_LISTEN=/s)
  })

  for (const hasRequest of [false, true]) {
    const work = hasRequest ? 'a request of 13 s, a job' : 'a job'
    it(`ends ${work} and an event stream after SIGTERM, and then closes the database`, async () => {
      const env = { CLUSTER: uniqueCluster('work'), PORT: '0', DATABASE: join(folder, 'db') }
      const app = start({ program: program(), env })
      const address = /http:\/\/\S+(?=\s)/
      await app.prints(address)
      const url = `${address.exec(app.output)[0]}${prefix}`
      const events = (await fetch(`${url}/events`)).text()
      await order?.(url)
      await app.prints('Report sent')
      const answer = hasRequest && fetch(`${url}/export`).then((response) => response.json())
      if (hasRequest) await app.prints('Export started')
      await order?.(url)
      await until('a report runs', () => count(app, 'Report started') > count(app, 'Report sent'))
      app.signal('SIGTERM')

      // Either rejects if its connection is cut off.
      const [streamed, exported] = await Promise.all([events, answer])
      assert.match(streamed, /^data: \{"reports":\d+\}$/m)
      assert.deepEqual(await app.ends(), { code: null, signal: 'SIGTERM' }, app.output)
      const reports = count(app, 'Report started')
      if (hasRequest) assert.deepEqual(exported, { reports })
      using database = new DatabaseSync(env.DATABASE)
      assert.equal(database.prepare('SELECT * FROM reports').all().length, reports)
      assert.match(app.output, /Report sent\n.*Database closed\n$/s)
      assert.doesNotMatch(
        app.output,
        hasRequest ? /Error|still open|afterDrain/ : /Error|stopOnSignal/,
      )
    })
  }
}
