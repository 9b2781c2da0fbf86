/** Peers with `expect` on loopback, which know each other only from the host's registry. */
import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { mayBeWorker } from '@quorate/test-support/each-thread'
import { onTcpAlone, transport } from '@quorate/test-support/each-transport'
import {
  bytes,
  createPeer,
  leaderOf,
  stopAll,
  text,
  uniqueCluster,
} from '@quorate/test-support/peers'
import { onSystem } from '@quorate/test-support/processes/on-system'
import { leaderAmong, PeerProcess } from '@quorate/test-support/processes/peer-process'
import { until, within } from '@quorate/test-support/until'
import type { Peer } from 'quorate'

describe('peers with expect on one machine', function () {
  this.timeout(90_000)
  let [folder, cluster, warning] = ['', '', '']
  let peers: Peer[]
  let processes: PeerProcess[]

  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'quorate-one-host-'))
    ;[cluster, warning, peers, processes] = [uniqueCluster('one-host'), '', [], []]
  })

  afterEach(async () => {
    await Promise.all(processes.map((one) => one.kill()))
    await stopAll(peers)
    rmSync(folder, { recursive: true })
  })

  const base = () => ({ cluster, transport, bootstrap: { expect: 1 }, discovery: { lan: false } })

  async function add(options = {}): Promise<Peer> {
    const warn = ({ reason }) => {
      warning = reason ?? warning
    }
    const logger = { debug() {}, info() {}, warn, error() {} }
    const name = randomUUID()
    const peer = await createPeer({ ...base(), name, logger, ...options })
    peers.push(peer)
    return peer
  }

  async function fork(options = {}, enter = []): Promise<PeerProcess> {
    const started = await PeerProcess.start({ ...base(), ...options }, enter)
    processes.push(started)
    return started
  }

  /** Starts a cluster of processes, writes a key and stops them. */
  async function stall(options = {}, count = 1): Promise<PeerProcess[]> {
    const all = await Promise.all(Array.from({ length: count }, () => fork(options)))
    await within('a write', all[0].ask('state.set', '/owner', bytes('old')))
    await leaderAmong(all)
    for (const one of all) one.signal('SIGSTOP')
    return all
  }

  /** A peer logs why it is not ready when a caller gives up waiting. */
  async function untilItNames(peer: Peer, { address }: PeerProcess): Promise<void> {
    await until('the warning names the process', async () => {
      await assert.rejects(peer.ready({ signal: AbortSignal.timeout(1_500) }), 'it is not ready')
      return warning.includes(address)
    })
  }

  async function assertJoins(peer: Peer, old: PeerProcess[]): Promise<void> {
    for (const one of old) one.signal('SIGCONT')
    assert.equal(text((await within('a read', peer.state.get('/owner')))?.value), 'old')
  }

  const variants = {
    'without discovery': () => ({}),
    'with multicast': () => ({ discovery: {} }),
    'with a list that omits it': () => {
      writeFileSync(join(folder, 'list'), '')
      return { discovery: { file: join(folder, 'list') } }
    },
    'in a worker thread': () => ({ worker: mayBeWorker }),
    'on a disk': () => ({ storage: join(folder, randomUUID()) }),
  }
  for (const [variant, options] of Object.entries(variants)) {
    it(`a new peer ${variant} waits for a stopped process, names it, and joins it`, async () => {
      const [old] = await stall(options())
      const added = await add(options())
      await untilItNames(added, old)
      assert.ok(warning.includes(`do not answer: ${old.address} (process ${old.pid})`), warning)
      await assertJoins(added, [old])
    })
  }

  it('three new peers with expect 3 wait for three stopped ones', async () => {
    const three = { bootstrap: { expect: 3 } }
    const old = await stall(three, 3)
    const [added] = await Promise.all([add(three), add(three), add(three)])
    await untilItNames(added, old[0])
    await assertJoins(added, old)
  })

  for (const [before, after] of [
    ['auto', { expect: 1 }],
    [{ expect: 1 }, 'auto'],
  ]) {
    const move = before === 'auto' ? "from 'auto' to expect" : "from expect to 'auto'"
    it(`in a move ${move}, the new peer waits for the stopped process`, async () => {
      const [old] = await stall({ bootstrap: before })
      const added = await add({ bootstrap: after })
      await untilItNames(added, old)
      await assertJoins(added, [old])
    })
  }

  it('a new peer starts a cluster once the stopped process is killed', async () => {
    const [old] = await stall()
    const added = await add()
    await untilItNames(added, old)
    await old.kill()
    await within('it is ready', added.ready())
  })

  it('three processes with expect 3 that start at once start one cluster', async () => {
    await leaderAmong(await Promise.all([1, 2, 3].map(() => fork({ bootstrap: { expect: 3 } }))))
  })

  for (const [mix, bootstraps] of [
    ['expect 1', [{ expect: 1 }, { expect: 1 }, { expect: 1 }]],
    ["expect 1 and 'auto'", [{ expect: 1 }, 'auto', { expect: 1 }]],
  ]) {
    it(`peers with ${mix} that start at once in one process start one cluster`, async () => {
      await leaderOf(await Promise.all(bootstraps.map((bootstrap) => add({ bootstrap }))))
    })
  }

  it('a peer with data restarts beside a stopped process', async () => {
    const storage = join(folder, 'data')
    const first = await add({ storage })
    await within('a write', first.state.text.set('/key', 'kept'))
    await first.stop()
    ;(await fork({ bootstrap: { expect: 3 } })).signal('SIGSTOP')
    const again = await add({ storage })
    assert.equal((await within('a read', again.state.text.get('/key')))?.value, 'kept')
  })

  it('a stopped process of another cluster name holds up no start', async () => {
    await stall({ cluster: uniqueCluster('other') })
    await within('it is ready', (await add()).ready())
  })

  for (const transport of ['tcp', 'quic']) {
    it(`a running peer of the same cluster name with another secret holds up no start over ${transport}`, async () => {
      const other = await add({ secret: randomUUID(), transport })
      await within('a write', other.state.text.set('/owner', 'other'))
      const added = await add({ secret: randomUUID(), transport })
      await within('it is ready', added.ready())
      assert.equal(await added.state.get('/owner'), undefined)
    })
  }

  it("a new peer joins a replica that has 'auto' and a list", async () => {
    const file = join(folder, 'list')
    writeFileSync(file, '')
    const old = await add({ bootstrap: 'auto', discovery: { file, lagMs: 0 } })
    writeFileSync(file, old.address)
    await within('a write', old.state.text.set('/owner', 'old'), 30_000)
    await assertJoins(await add(), [])
  })

  it('a lone peer does not search, so it starts at once', async () => {
    const probeIntervalMs = 600
    const durationsMs = []
    for (let start = 0; start < 3; start++) {
      const peer = await add({ timing: { probeIntervalMs } })
      const startedAt = performance.now()
      await within('it is ready', peer.ready())
      durationsMs.push(performance.now() - startedAt)
      await peer.stop()
    }
    assert.ok(Math.min(...durationsMs) < probeIntervalMs, `${durationsMs}`)
  })

  onTcpAlone('with a registry in the temporary directory', 'FreeBSD has no binary for QUIC', () => {
    const inside = (directory: string) => onSystem({ platform: 'freebsd' }, directory)
    const secret = randomUUID()

    /** Even root cannot make a directory below a file. */
    function unwritable(): string[] {
      writeFileSync(join(folder, 'file'), '')
      return inside(join(folder, 'file'))
    }

    it('a peer creates that directory if it is missing', async () => {
      const peer = await fork({ secret }, inside(join(folder, 'missing/tmp')))
      await within('it is ready', peer.ask('ready'))
    })

    it('a new peer that cannot write there is refused, and told what to do', async () => {
      const refused = new PeerProcess({ ...base(), secret }, unwritable())
      processes.push(refused)
      const { code, message } = await until('it is refused', () => refused.refusal, 30_000)
      assert.equal(code, 'ERR_QUORATE_ADDRESS_UNAVAILABLE')
      assert.match(message, /make the temporary directory writable, or .*`discovery.file`/)
      rmSync(join(folder, 'file'))
      const again = await fork({ secret }, inside(join(folder, 'file')))
      await within('a write', again.ask('state.set', '/key', bytes('')))
    })

    it('a peer with a list, or with data, starts although it cannot write there', async () => {
      const options = { secret, storage: join(folder, 'data') }
      const listed = await fork(
        { ...options, ...variants['with a list that omits it']() },
        unwritable(),
      )
      await within('a write', listed.ask('state.set', '/key', bytes('kept')))
      await listed.stop()
      const again = await fork(options, unwritable())
      assert.equal(text((await within('a read', again.ask('state.get', '/key'))).value), 'kept')
    })
  })
})
