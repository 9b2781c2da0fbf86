/** The host's registry on each system, between processes of this release and the latest one. */
import assert from 'node:assert/strict'
import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import { globSync, mkdtempSync, renameSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, dirname, join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { bytes, text, uniqueCluster } from '@quorate/test-support/peers'
import { onSystem } from '@quorate/test-support/processes/on-system'
import { PeerProcess } from '@quorate/test-support/processes/peer-process'
import { secret, useRelease } from '@quorate/test-support/released'
import { within } from '@quorate/test-support/until'

const systems = {
  Linux: { platform: 'linux' },
  Windows: { platform: 'win32' },
  macOS: { platform: 'darwin' },
  'Windows without file locks': { platform: 'win32', ignoresLocks: true },
}

describe("the host's registry", function () {
  this.timeout(90_000)
  const released = useRelease('0.11.0')
  let [folder, cluster] = ['', '']
  let processes: PeerProcess[]

  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'quorate-registry-'))
    cluster = uniqueCluster('registry')
    processes = []
  })

  afterEach(async () => {
    await Promise.all(processes.map((one) => one.kill()))
    rmSync(folder, { recursive: true })
  })

  async function start(system, kind: 'released' | 'auto' | 'expect'): Promise<PeerProcess> {
    const bootstrap = kind === 'expect' ? { expect: 1 } : 'auto'
    const options = { cluster, secret, bootstrap, discovery: { lan: false } }
    const program = kind === 'released' ? released.program() : undefined
    const started = await PeerProcess.start(options, onSystem(system, folder), program)
    processes.push(started)
    return started
  }

  /** Kills the process, and gives its entry the id of a process that runs. */
  async function killAndReuseId(peer: PeerProcess): Promise<void> {
    await within('it is ready', peer.ask('ready'))
    await peer.kill()
    const [entry, ...others] = globSync(join(folder, 'quorate-replicas-*/*'))
    assert.deepEqual(others, [])
    renameSync(entry, join(dirname(entry), basename(entry).replace(/^\d+/, `${process.pid}`)))
  }

  for (const [name, system] of Object.entries(systems)) {
    const orders = [
      ['released', 'auto'],
      ['auto', 'released'],
      ...(['Linux', 'Windows'].includes(name)
        ? [
            ['expect', 'released'],
            ['released', 'expect'],
          ]
        : [['expect', 'expect']]),
    ]
    for (const [first, second] of orders) {
      // That release lacks the feature that a new cluster with `expect` needs.
      const isRefused = first === 'expect' && second === 'released'
      it(`on ${name}, a new process (${second}) waits for a stopped one (${first}), and ${isRefused ? 'starts no cluster' : 'joins it'}`, async () => {
        const old = await start(system, first)
        await within('a write', old.ask('state.set', '/owner', bytes('old')))
        old.signal('SIGSTOP')
        const added = await start(system, second)
        // A process that saw no entry would have a cluster of its own within a second.
        await delay(2_000)
        assert.equal(await added.leader(), undefined)
        old.signal('SIGCONT')
        const reading = within('a read', added.ask('state.get', '/owner'))
        if (isRefused) await assert.rejects(reading, /has stopped/)
        else assert.equal(text((await reading)?.value), 'old')
      })
    }
  }

  for (const name of ['Windows', 'macOS']) {
    for (const kind of ['auto', 'expect']) {
      it(`on ${name}, a killed process blocks no start (${kind}) once other programs have its id and its port`, async () => {
        const killed = await start(systems[name], kind)
        await killAndReuseId(killed)
        await using socket = createSocket('udp4')
        await once(socket.bind(Number(killed.address.split(':')[1]), '127.0.0.1'), 'listening')
        await within('the next is ready', (await start(systems[name], kind)).ask('ready'))
      })
    }
  }

  for (const [name, kind] of [
    ['Windows', 'released'],
    ['Windows without file locks', 'auto'],
  ]) {
    it(`on ${name}, a killed process (${kind}) that had no lock blocks no start once another program has its id`, async () => {
      await killAndReuseId(await start(systems[name], kind))
      await within('the next is ready', (await start(systems[name], 'auto')).ask('ready'))
    })
  }
})
