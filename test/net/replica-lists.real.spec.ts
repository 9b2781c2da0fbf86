/** What `bootstrap: 'auto'` learns from real resolvers, firewalls and sandboxes. */
import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { onTcpAlone } from '@quorate/test-support/each-transport'
import { ip, Lan } from '@quorate/test-support/net/lan'
import { Replicas } from '@quorate/test-support/processes/replicas'
import { until } from '@quorate/test-support/until'

const sessionTimeoutMs = 3_000
const probingReplica = fileURLToPath(new URL('fixtures/probing-replica.ts', import.meta.url))

/** A replica that wrongly takes the others for gone starts a cluster within this time. */
const wrongStartMs = 4 * sessionTimeoutMs

onTcpAlone("the evidence of bootstrap 'auto'", 'over QUIC no refusal counts', function () {
  this.timeout(180_000)
  let lan: Lan
  let replicas: Replicas
  let directory: string

  beforeEach(() => {
    directory = mkdtempSync(join(tmpdir(), 'quorate-evidence-'))
    const timing = { sessionTimeoutMs }
    replicas = new Replicas({ secret: 'known on every host of this test', timing })
  })

  afterEach(async () => {
    await replicas.kill()
    await lan.remove()
    rmSync(directory, { recursive: true })
  })

  /** The prefix that runs a command on a host, after a script in a mount namespace of its own. */
  function enterAfter(host: number, script: string): string[] {
    return [...lan.enter(host), 'unshare', '--mount', 'sh', '-ec', `${script}; exec "$@"`, 'sh']
  }

  /** Whether a replica at port 7400 of host 1 takes this address for that of no running peer. */
  async function isRefused(host: number, port: number): Promise<boolean> {
    const [command = '', ...args] = [...lan.enter(1), process.execPath, probingReplica]
    const task = [lan.addressOf(1), `${lan.addressOf(host)}:${port}`]
    return JSON.parse((await promisify(execFile)(command, [...args, ...task])).stdout)
  }

  it("replicas start one cluster although each hosts file has Debian's line for the machine", async () => {
    lan = new Lan(3)
    const seeds = lan.numbers.map((host) => `app${host}:7400`)
    const all = lan.numbers.map((host) => {
      const line = (one) => `${one === host ? '127.0.1.1' : lan.addressOf(one)} app${one}\n`
      const file = join(directory, `hosts${host}`)
      writeFileSync(file, lan.numbers.map(line).join(''))
      const listen = { host: lan.addressOf(host), port: 7_400 }
      const enter = enterAfter(host, `mount --bind '${file}' /etc/hosts`)
      return replicas.start({ listen, discovery: { seeds, lagMs: 500 } }, enter)
    })
    await until('all of them write', () => all.every((one) => one.lastWrite), 30_000)
  })

  it('an unreachable name server does not mean that the other replicas are gone', async () => {
    lan = new Lan(3)
    const dns = ['a.test:7400', 'b.test:7400']
    const lines = [`${lan.addressOf(1)} a.test\n`, `${lan.addressOf(2)} b.test\n`]
    const start = (host: number, hosts: string) => {
      // With `files` last, glibc reports an unreachable name server as a missing name.
      const files = {
        hosts,
        'resolv.conf': `nameserver ${lan.addressOf(3)}\n`,
        'nsswitch.conf': 'hosts: dns files\n',
      }
      const mounts = Object.entries(files).map(([name, text]) => {
        writeFileSync(join(directory, `${name}${host}`), text)
        return `mount --bind '${join(directory, `${name}${host}`)}' /etc/${name}`
      })
      const listen = { host: lan.addressOf(host), port: 7_400 }
      const discovery = { lan: false, dns, lagMs: 500 }
      return replicas.start({ listen, discovery }, enterAfter(host, mounts.join('; ')))
    }
    const first = start(1, `${lan.addressOf(1)} a.test b.test\n`)
    await replicas.held()
    lan.cut([1], [2])
    const late = start(2, lines[1] ?? '')
    // Nothing may happen here, so there is no condition to wait for. The holds are the proof.
    await delay(wrongStartMs)
    assert.equal(late.lastWrite, undefined)
    for (const host of [1, 2]) writeFileSync(join(directory, `hosts${host}`), lines.join(''))
    lan.heal()
    await replicas.writing()
    await replicas.held()
    replicas.assertOneHolder()
    assert.deepEqual(first.recoveries, [])
  })

  it('replicas with two networks take the addresses that the list names', async () => {
    lan = new Lan(2)
    const file = join(directory, 'list')
    writeFileSync(file, lan.numbers.map((host) => `${lan.addressOf(host)}:7400\n`).join(''))
    for (const host of lan.numbers) {
      const onHost = (command: string) => ip('-n', lan.namespaceOf(host), ...command.split(' '))
      onHost('link add eth1 type veth peer name other')
      onHost(`address add 172.18.0.${host}/16 dev eth1`)
      for (const link of ['eth1', 'other']) onHost(`link set ${link} up`)
      const listen = { host: '0.0.0.0', port: 7_400 }
      replicas.start({ listen, discovery: { lan: false, file, lagMs: 0 } }, lan.enter(host))
    }
    await replicas.writing()
    await replicas.held()
    replicas.assertOneHolder()
  })

  it('a refusal counts on this machine, but not in the attached subnet', async () => {
    lan = new Lan(2)
    assert.deepEqual([await isRefused(1, 7_999), await isRefused(2, 7_999)], [true, false])
  })

  it("a firewall's refusal for a running peer of this machine does not count", async () => {
    lan = new Lan(1)
    lan.reject([1], 1)
    assert.equal(await isRefused(1, 7_400), false)
  })

  it('replicas see each other without /proc/net and without a shared directory', async () => {
    lan = new Lan(1)
    const start = (name: string) => {
      mkdirSync(join(directory, name))
      const script = `mount -t proc -o subset=pid proc /proc; export TMPDIR='${join(directory, name)}'`
      return replicas.start({ discovery: { lan: false } }, enterAfter(1, script))
    }
    start('first')
    await replicas.held()
    start('second')
    await replicas.writing()
    await replicas.held()
    replicas.assertOneHolder()
  })
})
