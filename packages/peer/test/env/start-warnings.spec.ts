import assert from 'node:assert/strict'
import { mock } from 'node:test'
import { optionsFromEnv } from '../../src/env/options-from-env.ts'
import { startWarnings } from '../../src/env/start-warnings.ts'
import { silentLogger } from '../../src/reporting/logger.ts'

const production = { NODE_ENV: 'production' }
const pod = { KUBERNETES_SERVICE_HOST: '127.0.0.1' }
const secret = 'q0Zr7mJ3u1xT9bVn4cK8sLw2eHf6yAd5'

describe('the warnings at the start of a program that reads its variables', () => {
  const real = process.env
  const start = (env, code = {}) =>
    startWarnings({ cluster: 'orders', bootstrap: 'auto', ...code, ...optionsFromEnv(env) })

  beforeEach(() => {
    process.env = {}
    mock.method(process, 'emitWarning', () => {})
  })

  afterEach(() => {
    optionsFromEnv({})
    process.env = real
    mock.restoreAll()
  })

  it('warns of a missing host in production and in a pod, and says how to choose one machine', () => {
    for (const env of [production, pod, { ...production, QUORATE_LISTEN: ':7400' }]) {
      assert.match(start(env).missingHost, /^QUORATE_LISTEN names no host.*LISTEN=127\.0\.0\.1 /)
    }
  })

  it('warns if only the process is in production, and the variables come from a parsed file', () => {
    process.env = production
    assert.ok(start({}).missingHost)
  })

  it('does not warn in development, or if the code or a variable names the host', () => {
    assert.equal(start({}).missingHost, undefined)
    assert.equal(start(production, { listen: { host: '127.0.0.1' } }).missingHost, undefined)
    assert.equal(start({ ...pod, QUORATE_LISTEN: '127.0.0.1' }).missingHost, undefined)
  })

  it('gives one process warning for one cause, and still tells a logger', () => {
    assert.deepEqual(start(production, { secret }).mistakes, [])
    const { missingHost, mistakes } = start(production, { secret, logger: silentLogger })
    assert.deepEqual([Boolean(missingHost), mistakes[0].option], [true, 'listen.host'])
    const env = { QUORATE_LISTEN: '127.0.0.1', QUORATE_SECRET: '$(openssl rand -base64 32)' }
    assert.deepEqual(start(env).mistakes, [])
    assert.equal(process.emitWarning.mock.callCount(), 1)
  })
})
