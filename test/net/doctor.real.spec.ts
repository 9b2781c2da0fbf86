/** `quorate doctor` names the two ends of a path that a firewall blocks, although the cluster works. */
import assert from 'node:assert/strict'
import { onTcpAlone } from '@quorate/test-support/each-transport'
import { until } from '@quorate/test-support/until'
import { startBehind } from '../integration/command/run.ts'
import { ofLoad, outcomeOf, problemOf } from '../integration/doctor/doctor.ts'
import { Hosts, inspected, longMs, secret } from './hosts.ts'

/** The host of the command. */
const operator = 4

onTcpAlone('quorate doctor behind firewalls', 'QUIC itself uses datagrams', function () {
  this.timeout(240_000)
  let hosts: Hosts

  before(async () => {
    hosts = new Hosts(operator, { hasLifelines: true })
    await hosts.gather([1, 2, 3].map((number) => hosts.start(number, 3)))
  })

  afterEach(() => {
    hosts.lan.passDatagrams()
    hosts.lan.passTcp()
  })

  after(async () => await hosts?.remove())

  async function start(...args: string[]) {
    const [first] = hosts.peers
    assert.ok(first !== undefined)
    const env = {
      QUORATE_CLUSTER: (await inspected(first)).cluster.name,
      QUORATE_SEEDS: first.address,
      QUORATE_SECRET: secret,
    }
    return startBehind(hosts.lan.enter(operator), env, args)
  }

  async function doctor(...flags: string[]) {
    return await outcomeOf(await start('doctor', '--json', '--skip', ofLoad, ...flags))
  }

  it('does not call a peer fine that it cannot ask', async () => {
    // If the command reached any peer, that peer would relay the reports of the others.
    hosts.lan.blockTcp([operator], [1, 2, 3])
    const outcome = await doctor('--timeout', '5s')
    const { code, problems, unchecked } = outcome
    const gap = unchecked.find(({ reason }) => reason.startsWith('host1, host2, host3: no answer'))
    // Gossip shows the releases.
    const checks = ['quorum', 'clocks', 'udp', 'tcp', 'keys']
    assert.deepEqual(gap?.checks, checks, JSON.stringify(outcome))
    assert.deepEqual([code, problems], [8, []])
  })

  it('agrees with the other commands, which report no outage and force no recovery', async () => {
    hosts.lan.blockTcp([operator], [1, 2, 3])
    const lines = ['status', 'members', 'get /a', 'set /a 1', 'recover host1 --accept-data-loss']
    for (const line of lines) {
      const { code, stdout, stderr } = await (await start(...line.split(' '), '--timeout=5s')).done
      assert.equal(code, line === 'members' ? 0 : 3, stderr)
      assert.match(stderr, /unknown.*connect back to 10\.77\.0\.4:/s)
      assert.doesNotMatch(stdout + stderr, /Quorum +lost|Leader +none|cluster has no|recover/)
    }
  })

  it('finds UDP blocked between one pair and TCP between another', async () => {
    hosts.lan.blockDatagrams([1], [2])
    hosts.lan.blockTcp([2], [3])
    const outcome = await doctor()
    assert.match(
      problemOf(outcome, 'udp', ['host1', 'host2']),
      /allow UDP .*10\.77\.0\.1:7400 and 10\.77\.0\.2:7400/,
    )
    assert.match(
      problemOf(outcome, 'tcp', ['host2', 'host3']),
      /allow TCP .*10\.77\.0\.2:7400 and 10\.77\.0\.3:7400/,
    )
    assert.equal(outcome.code, 7)
  })

  it('names only the missing voter after its machine has died, and still finds a firewall', async () => {
    const [first, second, third] = hosts.peers
    await hosts.together()
    hosts.lan.unplug(3)
    await third.kill()
    const isUncovered = async () =>
      (await inspected(first)).lifelines.members.every(({ isCovered }) => !isCovered)
    await until('the survivors say that their lifelines do not work', isUncovered, longMs)
    const outcome = await doctor()
    problemOf(outcome, 'tolerance', [third.name])
    assert.deepEqual([outcome.code, outcome.problems.length, outcome.unchecked], [7, 1, []])
    hosts.lan.blockDatagrams([1], [2])
    problemOf(await doctor(), 'udp', [first.name, second.name])
  })
})
