/**
 * Three peers share 10 Mbit/s with a deep queue, as on Wi-Fi. They use the timing of a WAN, whose lease
 * a busy machine does not use up. The values need eight such leases on the link.
 */
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { monotonicMs } from '@quorate/test-support/monotonic'
import { ip } from '@quorate/test-support/net/lan'
import { uniqueCluster } from '@quorate/test-support/peers'
import { leaderAmong, PeerProcess } from '@quorate/test-support/processes/peer-process'
import { within } from '@quorate/test-support/until'
import { eventOf, Hosts, longMs } from './hosts.ts'

const value = new Uint8Array(64 * 1_024)
const valuesEach = 40

describe('peers on a link with limited bandwidth', function () {
  this.timeout(3 * longMs)
  let hosts: Hosts

  afterEach(async () => await hosts?.remove())

  it('keep their leader and sessions while all write large values, and send them once', async () => {
    hosts = new Hosts(1)
    const { lan, peers } = hosts
    const tc = (words) => execFileSync('tc', ['-n', lan.namespaceOf(1), ...words.split(' ')])
    ip('-n', lan.namespaceOf(1), 'link', 'set', 'lo', 'mtu', '1500')
    const options = { cluster: uniqueCluster('bandwidth'), bootstrap: { expect: 3 }, timing: 'wan' }
    await hosts.gather([1, 2, 3].map(() => PeerProcess.start(options, lan.enter(1))))
    await leaderAmong(peers)
    tc('qdisc add dev lo root tbf rate 10mbit burst 16kb limit 16mb')

    const since = monotonicMs()
    const writes = peers.flatMap((peer) =>
      Array.from({ length: valuesEach }, (_, i) =>
        peer.ask('state.set', `/${peer.id}/${i}`, value),
      ),
    )
    await within('all values are written', Promise.all(writes), longMs)
    await hosts.together()

    const isDisturbance = ({ type }) => type === 'leader:change' || type === 'session:expire'
    for (const peer of peers) assert.equal(eventOf(peer, since, isDisturbance), undefined)
    // Two followers forward their values, and each gets the values of all three peers.
    const neededBytes = (2 + 2 * 3) * valuesEach * value.length
    const [{ bytes }] = JSON.parse(tc('-s -j qdisc show dev lo'))
    assert.ok(bytes > neededBytes && bytes < 1.5 * neededBytes, `${bytes} bytes for ${neededBytes}`)
  })
})
