import assert from 'node:assert/strict'
import type { SearchedNetwork } from '@quorate/kernel'
import { seededRandom } from '@quorate/kernel'
import { MessageCipher } from '../../../src/auth/encryption.ts'
import { Keyring } from '../../../src/auth/keyring.ts'
import { realClock } from '../../../src/clock.ts'
import { zeroCounters } from '../../../src/counters.ts'
import { type BoundDatagrams, bindDatagrams } from '../../../src/datagrams/datagrams.ts'
import type { LanDiscoveryOptions } from '../../../src/discovery/lan/lan-discovery.ts'
import { NetworkSearch } from '../../../src/discovery/lan/network-search.ts'

const [cluster, secret] = ['shop', 'known to the peers of this test']
const question = Uint8Array.of(0, 1)

describe('asking the peers on a network', () => {
  const sockets: BoundDatagrams[] = []

  afterEach(() => Promise.all(sockets.splice(0).map((socket) => socket.close())))

  /** Listens on loopback, and answers every datagram, even one that it cannot read. */
  async function listen(own: string, answer: number): Promise<string> {
    const keyring = new Keyring(cluster, own)
    const socket: BoundDatagrams = await bindDatagrams({
      host: '127.0.0.1',
      port: 0,
      counters: zeroCounters(),
      cipher: new MessageCipher({ cluster, keyring, purpose: 'datagrams', clock: realClock }),
      warn: assert.ifError,
      mismatched: (_, from) => socket.send(from, Uint8Array.of(0, answer)),
    })
    socket.open((input) => {
      if (input.type === 'datagram') socket.send(input.from, Uint8Array.of(0, answer))
    })
    sockets.push(socket)
    return `127.0.0.1:${socket.port}`
  }

  /** The machine seems to have one network, which is loopback, and multicast finds these addresses. */
  function search(announced: readonly string[], known: readonly string[] = []) {
    const info = { address: '127.0.0.1', cidr: '127.0.0.1/8', mac: '', netmask: '' }
    const { promise, resolve } = Promise.withResolvers<readonly SearchedNetwork[]>()
    const counters = zeroCounters()
    class Discovery {
      readonly open: () => void
      readonly close = () => {}
      constructor({ found }: LanDiscoveryOptions) {
        this.open = () => announced.forEach(found)
      }
    }
    const port = new NetworkSearch({
      ...{ cluster, counters, interfaces: [], seeds: [], clock: realClock },
      keyring: new Keyring(cluster, secret),
      random: seededRandom(1),
      LanDiscovery: Discovery as never,
      table: () => ({ eth0: [{ ...info, family: 'IPv4', internal: false }] }),
      address: () => '127.0.0.2:7400',
      searched: resolve,
    })
    port.search(question, known)
    return { port, counters, result: promise }
  }

  it('takes only answers that are encrypted with the secret', async () => {
    const announced = [listen(secret, 1), listen(`not ${secret}`, 2)]
    const { result, counters } = search(await Promise.all(announced), [await listen(secret, 4)])
    const [network] = await result
    assert.deepEqual(network?.answers.map((bytes) => bytes[1]).sort(), [1, 4])
    assert.ok(counters.datagramsUnopened > 0)
  })

  it('asks a bounded number of the announced addresses', async () => {
    const [, port] = (await listen(secret, 1)).split(':')
    const flood = Array.from({ length: 2_560 }, (_, i) => `127.9.${i >> 8}.${i & 255}:${port}`)
    const { result, counters } = search(flood)
    await result
    assert.equal(counters.datagramsOut, 256 * 5)
  })

  it('gives a stopped search no result, and ends it at once', async () => {
    const { port, result, counters } = search([], [await listen(`not ${secret}`, 2)])
    await port.stop()
    assert.equal(await Promise.race([result, 'none']), 'none')
    assert.ok(counters.datagramsOut <= 1)
  })
})
