/** The tests of the `quorate` command on Windows' Node, against a peer in this process. */
import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { type AddressInfo, createServer } from 'node:net'
import { join } from 'node:path'
import { bytes, createPeer, text, uniqueCluster } from '@quorate/test-support/peers'
import { timeScale, until, within } from '@quorate/test-support/until'
import type { Peer } from 'quorate'
import { lock } from 'quorate/recipes'
import { windowsNode } from './programs.ts'
import { commandProgram } from './project.ts'
import type { Platform } from './suite.ts'
import { patienceMs, Script, withSecret } from './system.ts'

export function describeTheCommand(platform: Platform): void {
  describe('the command, against a peer on Linux', () => {
    const started: Script[] = []
    const secret = randomUUID()
    let cluster: string
    let peer: Peer

    function start(...words: string[]): Script {
      const timeout = `--timeout=${patienceMs * timeScale}ms`
      const flags = ['-c', cluster, '--no-lan', '--seeds', peer.address, timeout]
      const system = withSecret(platform.system, secret)
      const script = new Script(system, commandProgram, ...flags, ...words)
      started.push(script)
      return script
    }

    async function output(...words: string[]): Promise<string> {
      const script = start(...words)
      assert.equal(await script.ends(), 0, script.stderr)
      return script.stdout
    }

    beforeEach(async () => {
      cluster = uniqueCluster('command')
      // The session outlasts the test, so that the watchdog's deadline ends no program.
      const options = { cluster, secret, name: 'linux', timing: { sessionTimeoutMs: 600_000 } }
      peer = await createPeer({ ...options, bootstrap: { expect: 1 }, voters: 1 })
      await peer.ready()
    })

    afterEach(async () => {
      await Promise.all(started.splice(0).map((script) => script.kill()))
      await peer.stop()
    })

    it('shows the leader, and writes and reads a key', async () => {
      assert.match(await output('status'), /^Leader +linux /m)
      await output('set', '/größe', 'zwölf')
      assert.equal(text((await peer.state.get('/größe'))?.value), 'zwölf')
      await peer.state.set('/lines', bytes('one\ntwo\r\n'))
      assert.equal(await output('get', '/lines'), 'one\ntwo\r\n')
    })

    it('saves a backup, and restores it', async () => {
      await peer.state.set('/kept', bytes('saved'))
      await output('backup', `.\\${cluster}.backup`)
      await peer.state.set('/kept', bytes('changed'))
      await output('restore', `.\\${cluster}.backup`, '--replace')
      assert.equal(text((await peer.state.get('/kept'))?.value), 'saved')
    })

    it('runs a batch file under a lock, and passes on its exit code', async () => {
      const batch = '@echo %QUORATE_FENCING_TOKEN%\r\n@exit 7\r\n'
      writeFileSync(join(platform.system.project, 'job.cmd'), batch)
      const held = await lock(peer, 'job').acquire()
      const script = start('lock', 'job', '--', 'cmd', '/c', 'job.cmd')
      const isQueued = async () => (await lock(peer, 'job').queue()).length === 2
      await until('the command queues', isQueued, patienceMs)
      assert.equal(script.stdout, '')
      await held.release()
      assert.equal(await script.ends(), 7, script.stderr)
      assert.ok(BigInt(script.stdout) > held.fencingToken)
      assert.ok(await within('an attempt', lock(peer, 'job').tryAcquire(), patienceMs))
    })

    it('says how to run a batch file that it was given directly', async () => {
      writeFileSync(join(platform.system.project, 'direct.cmd'), '@exit 0\r\n')
      const script = start('lock', 'job', '--', 'direct.cmd')
      assert.equal(await script.ends(), 126)
      assert.match(script.stderr, /cannot run direct\.cmd: .*cmd \/c direct\.cmd/)
    })

    /** Runs a program under the lock. Its connection to this process closes when it ends. */
    async function holdLock(): Promise<{ script: Script; programEnds: () => Promise<unknown> }> {
      const server = createServer().listen(0, '127.0.0.1')
      try {
        await once(server, 'listening')
        const { port } = server.address() as AddressInfo
        const program = `net.connect(${port}, '127.0.0.1', () => console.log('connected')).resume()`
        const script = start('lock', 'job', '--', `Z:${windowsNode.file}`, '-e', program)
        const connecting = once(server, 'connection')
        await script.prints(/connected/)
        const [socket] = await within('the connection', connecting, patienceMs)
        socket.on('error', () => {}).resume()
        socket.unref()
        return {
          script,
          programEnds: () => until('the program ends', () => socket.closed, patienceMs),
        }
      } finally {
        server.close()
      }
    }

    // Wine's taskkill has no /t, so the command must end the program itself.
    it('ends the program when the lock is lost', async () => {
      const { script, programEnds } = await holdLock()
      await output('release', 'job')
      assert.equal(await script.ends(), 76, script.stderr)
      await programEnds()
    })

    it('ends the program when the command is killed', async () => {
      const { script, programEnds } = await holdLock()
      await script.kill()
      await programEnds()
    })
  })
}
