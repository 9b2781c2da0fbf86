/** Tests that fail without cleaning up. `leftovers.real.spec.ts` runs them in a mocha of its own. */
import assert from 'node:assert/strict'
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { createServer } from 'node:net'
import { trackProcess } from '@quorate/test-support/leftovers'
import { bootstrapPeers, uniqueCluster } from '@quorate/test-support/peers'
import type { Peer } from 'quorate'

describe('tests that fail', function () {
  this.timeout(30_000)
  const options = () => ({ cluster: uniqueCluster('leftovers'), discovery: { lan: false } })
  let shared: Peer | undefined
  let own: Peer | undefined

  before(async () => {
    ;[shared] = await bootstrapPeers(1, options())
  })

  it('leaves a peer, a stopped process and a server', async () => {
    ;[own] = await bootstrapPeers(1, options())
    const execArgv = ['--eval', 'setInterval(() => {}, 1000)']
    const child = trackProcess(fork('', { execArgv, stdio: ['ignore', 'ignore', 'ignore', 'ipc'] }))
    if (process.platform !== 'win32') child.kill('SIGSTOP')
    console.log(`child ${child.pid}`)
    await once(createServer().listen(0, '127.0.0.1'), 'listening')
    assert.fail('on purpose')
  })

  it('finds the peer of the failed test stopped, and that of the suite running', () => {
    assert.equal(own?.state.session.status, 'closed')
    assert.notEqual(shared?.state.session.status, 'closed')
  })
})
