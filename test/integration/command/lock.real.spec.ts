import assert from 'node:assert/strict'
import { lock } from '@quorate/recipes'
import { bootstrapPeers, stopAll, uniqueCluster } from '@quorate/test-support/peers'
import type { Peer } from 'quorate'
import { envOf, run, start } from './run.ts'

// `done` waits for stdout to close, so it also shows that every child of the command has ended.
describe('quorate lock', function () {
  this.timeout(60_000)
  let peer: Peer

  before(async () => {
    const options = { cluster: uniqueCluster('lock'), timing: { sessionTimeoutMs: 3_000 } }
    peer = (await bootstrapPeers(1, options))[0] as Peer
  })

  after(() => stopAll([peer]))

  async function holding(name: string, script = 'sleep 90 & echo running; wait') {
    const command = start(envOf(peer), ['lock', name, '--', 'sh', '-c', script])
    await command.prints(/running/)
    return command
  }

  it('passes the token and the exit code, and ends the children that remain', async () => {
    const script = 'sleep 90 & echo $QUORATE_FENCING_TOKEN; exit 7'
    const { code, stdout } = await run(peer, 'lock', 'a', '--', 'sh', '-c', script)
    assert.equal(code, 7)
    await using next = await lock(peer, 'a').acquire()
    assert.ok(BigInt(stdout) > 0n && BigInt(stdout) < next.fencingToken)
    assert.equal((await run(peer, 'lock', 'a', '--try', '--', 'true')).code, 75)
  })

  it('exits like a shell if the command does not exist', async () => {
    assert.equal((await run(peer, 'lock', 'b', '--', 'no-such-program')).code, 127)
  })

  it('passes on a signal', async () => {
    const { child, done } = await holding('c')
    child.kill('SIGTERM')
    assert.equal((await done).code, 143)
  })

  it('kills a command that ignores SIGTERM when the lock is lost', async () => {
    const { done } = await holding('d', 'trap "" TERM; sleep 90 & echo running; wait')
    await lock(peer, 'd').forceRelease()
    assert.equal((await done).code, 76)
  })

  it('does not leave the command running when it is killed itself', async () => {
    const { child, done } = await holding('e', 'sleep 0.2; sleep 90 & echo running; wait')
    child.kill('SIGKILL')
    assert.equal((await done).code, null)
  })

  it('loses the lock, and the command, while it is paused', async () => {
    const { child, done } = await holding('f', 'sleep 0.2; sleep 90 & echo running; wait')
    child.kill('SIGSTOP')
    await using _next = await lock(peer, 'f').acquire()
    child.kill('SIGCONT')
    assert.equal((await done).code, 76)
  })
})
