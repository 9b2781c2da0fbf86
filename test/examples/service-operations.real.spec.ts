/** Operates the program of "Build a service", which is examples/service, while clients send orders. */
import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { promisify } from 'node:util'
import { until } from '@quorate/test-support/until'
import { exampleStarter } from './example-process.ts'
import { keepAliveProxy } from './keep-alive-proxy.ts'
import { imageProgram } from './service-manifests.ts'

async function freePorts(count: number): Promise<number[]> {
  const servers = Array.from({ length: count }, () => createServer().listen(0))
  await Promise.all(servers.map((server) => once(server, 'listening')))
  const ports = servers.map((server) => Object(server.address()).port)
  await Promise.all(servers.map((server) => once(server.close(), 'close')))
  return ports
}

describe('the service of the guide, as three replicas behind a keep-alive proxy', function () {
  this.timeout(300_000)
  const startProcess = exampleStarter()
  let folder: string

  before(() => {
    folder = mkdtempSync(join(tmpdir(), 'quorate-guide-'))
  })

  after(() => rmSync(folder, { recursive: true }))

  it('goes through a rolling deploy, a kill and a replaced machine', async () => {
    using proxy = await keepAliveProxy()
    const ports = await freePorts(6)
    const [cluster, secretFile] = ['orders', join(folder, 'secret')]
    writeFileSync(secretFile, 'a secret of sixteen bytes or more\n')
    const addresses = ports.slice(3).map((port) => `127.0.0.1:${port}`)
    const envOf = (i: number, disk = `disk-${i}`) => ({
      PORT: String(ports[i]),
      NODE_COMPILE_CACHE: join(folder, 'compiled'),
      QUORATE_CLUSTER: cluster,
      QUORATE_SECRET_FILE: secretFile,
      QUORATE_LISTEN: addresses[i],
      // As a file from Windows leaves it.
      QUORATE_SEEDS: `"${addresses.join(', ')}"\r`,
      QUORATE_LAN: 'false',
      QUORATE_DATA: join(folder, disk),
      QUORATE_CRASH_EVIDENCE: 'lifelines',
    })
    const [replicas, everyProcess] = [[], []]
    const log = () => everyProcess.map(({ output }) => output).join('')

    async function start(i: number, disk?: string) {
      replicas[i] = startProcess({ program: imageProgram(), env: envOf(i, disk) })
      everyProcess.push(replicas[i])
      await replicas[i].prints('is ready at')
      assert.equal((await fetch(`http://127.0.0.1:${ports[i]}/ready`)).status, 200)
      proxy.ports.add(ports[i])
    }

    async function end(i: number, signal: NodeJS.Signals) {
      replicas[i].signal(signal)
      assert.deepEqual(await replicas[i].ends(), { code: null, signal }, replicas[i].output)
    }

    const [orders, failures] = [[], []]
    let isSending = true
    async function client(from: string) {
      for (; isSending; await sleep(300)) {
        try {
          const response = await fetch(`${proxy.url}/orders`, { method: 'POST', headers: { from } })
          const text = (await response.text()).trim()
          if (response.ok) orders.push(text)
          else failures.push(`${response.status} ${text}`)
        } catch (error) {
          failures.push(error)
        }
      }
    }

    const confirmations = (order: string) => log().split(`confirmed order ${order}\n`).length - 1
    async function ordersGoOn() {
      const count = orders.length + 9
      await until('more orders are taken', () => orders.length >= count, 60_000)
    }
    async function allConfirmed() {
      const taken = [...orders]
      await until('all orders are confirmed', () => taken.every(confirmations), 60_000)
    }

    await Promise.all([0, 1, 2].map((i) => start(i)))
    const clients = ['ada', 'ada', 'bob', 'bob'].map(client)
    try {
      for (const i of [0, 1, 2]) {
        await ordersGoOn()
        await end(i, 'SIGTERM')
        await start(i)
      }
      await allConfirmed()
      assert.deepEqual(failures, [], log())
      assert.doesNotMatch(log(), /aborts|cut off|was lost|failed attempt|stopOnSignal/)
      assert.equal(everyProcess.map(({ stderr }) => stderr).join(''), '')
      assert.deepEqual(
        orders.filter((order) => confirmations(order) > 1),
        [],
      )

      await end(0, 'SIGKILL')
      await ordersGoOn()
      await start(0)

      // The replacement must have a vote when it is ready, or the next kill ends the quorum.
      await end(1, 'SIGTERM')
      await start(1, 'empty-disk')
      await end(2, 'SIGKILL')
      await ordersGoOn()
    } finally {
      isSending = false
    }
    await Promise.all(clients)
    await allConfirmed()
    assert.equal(new Set(orders).size, orders.length)

    const command = ['packages/quorate/src/cli/main.ts', 'status', '--timeout', '30s']
    const env = { ...process.env, ...envOf(0) }
    const { stdout } = await promisify(execFile)(process.execPath, command, { env })
    assert.ok(stdout.includes(cluster), stdout)
  })
})
