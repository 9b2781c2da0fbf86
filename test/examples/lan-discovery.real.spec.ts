import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { commandFile } from '@quorate/test-support/command-file'
import { until } from '@quorate/test-support/until'
import { type ExampleProcess, exampleStarter } from './example-process.ts'
import { hostsForSuite } from './hosts.ts'

describe('examples/lan-discovery', function () {
  this.timeout(300_000)
  const start = exampleStarter()
  const network = hostsForSuite(3)
  const env = {
    QUORATE_SECRET: 'known to every device of this test',
    QUORATE_ACCEPT_RISKS: 'temporary-storage',
  }
  const running = new Map<number, ExampleProcess>()
  let folder: string

  before(() => {
    folder = mkdtempSync(join(tmpdir(), 'quorate-lan-'))
  })
  after(() => folder && rmSync(folder, { recursive: true }))

  function ip(host: number, line: string) {
    const [command = '', ...words] = network().enter(host)
    execFileSync(command, [...words, 'ip', ...line.split(' ')])
  }

  /** Drops all packets except replies and those that the guide tells users to allow. */
  function raiseFirewall(host: number) {
    const [command = '', ...words] = network().enter(host)
    const input = `table ip guide {
      chain input {
        type filter hook input priority 0; policy drop
        iif lo accept
        ct state established,related accept
        tcp dport { 7400, 7401 } accept
        udp dport { 7400, 7401, 5353 } accept
        udp sport 5353 accept
      }
    }`
    execFileSync(command, [...words, 'nft', '-f', '-'], { input })
  }

  function powerOn(host: number, ...words: string[]) {
    const cwd = join(folder, String(host))
    mkdirSync(cwd, { recursive: true })
    ip(host, 'link set eth0 up')
    const program = resolve('examples/lan-discovery/src/main.ts')
    const device = start({ program, env, cwd, prefix: network().enter(host) }, ...words)
    running.set(host, device)
    return device
  }

  async function end(host: number, signal: NodeJS.Signals) {
    const device = running.get(host) ?? assert.fail()
    running.delete(host)
    device.signal(signal)
    await device.ends()
  }

  async function powerOff(host: number) {
    ip(host, 'link set eth0 down')
    await end(host, 'SIGKILL')
  }

  const latest = ({ output }: ExampleProcess, label: string) =>
    output
      .split('\n')
      .findLast((line) => line.startsWith(label))
      ?.slice(label.length)
  const nameOf = (device: ExampleProcess) => latest(device, 'this is ')?.split(' ')[0]

  /** Waits until the running devices list exactly each other, and returns the host that all call the leader. */
  function settled(subnet = '10.77.0') {
    const online = [...running.keys()]
      .sort()
      .map((host) => `${subnet}.${host}:7400`)
      .join(', ')
    const all = [...running.values()]
    const allPrint = (label: string, text?: string) =>
      all.every((one) => latest(one, label) === text)
    const look = () =>
      allPrint('online: ', online) &&
      [...running].find(([, one]) => allPrint('leader: ', nameOf(one)))?.[0]
    return until(`all list ${online}`, look, 60_000).catch((cause) => {
      throw new Error(all.map(({ output }) => output).join('\n---\n'), { cause })
    })
  }

  async function status() {
    const launch = { program: commandFile, env, prefix: network().enter(1) }
    const command = start(launch, 'status', '--cluster', 'shop', '--listen', 'lan:7401', '--json')
    assert.equal((await command.ends()).code, 0, command.output)
    return JSON.parse(command.output)
  }

  it('forms one cluster, and goes on through power cuts, a new subnet and a stop', async () => {
    for (const host of [1, 2, 3]) raiseFirewall(host)
    ip(2, 'link add tailscale0 type bridge')
    ip(2, 'address add 100.64.0.2/32 dev tailscale0')
    ip(2, 'link set tailscale0 up')
    const second = powerOn(2)
    powerOn(1, '--first')
    await settled()
    await second.prints(/found \S+ at 10.77.0.1:7400/)
    powerOn(3, '--first')
    await settled()
    await until(
      'three devices vote',
      async () => (await status()).quorum.voters.length === 3,
      60_000,
    )

    const leader = await settled()
    await powerOff(leader)
    await settled()
    for (const device of running.values()) await device.prints(' died')

    for (const host of [...running.keys()]) await powerOff(host)
    const [a, b] = [powerOn(1, '--first'), powerOn(2), powerOn(3)]
    await settled()

    for (const host of running.keys()) {
      ip(host, '-4 address flush dev eth0')
      ip(host, `address add 192.168.8.${host}/24 dev eth0`)
    }
    await settled('192.168.8')

    await end(1, 'SIGTERM')
    await b.prints(`${nameOf(a)} left`)
    await settled('192.168.8')
    assert.doesNotMatch(a.output, /^\s+at /m)
  })
})
