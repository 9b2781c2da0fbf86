import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import { generateKeyPair } from '@libp2p/crypto/keys'
import { RPC } from '@libp2p/gossipsub/message'
import type { Connection, Stream } from '@libp2p/interface'
import type { Secrets } from '@quorate/kernel'
import { concat } from 'uint8arrays/concat'
import { fromString } from 'uint8arrays/from-string'
import { MessageCipher } from '../../src/auth/encryption.ts'
import { initiateHandshake, respondToHandshake } from '../../src/auth/handshake.ts'
import { Keyring } from '../../src/auth/keyring.ts'
import type { Node } from '../../src/libp2p/node.ts'
import { framedBytes, joinFrames } from '../../src/links/frames.ts'
import { frameProtocol } from '../../src/net/cluster-tag.ts'
import type { PortsOptions } from '../../src/options.ts'
import { onEachTransport, type World } from '../support/each-transport.ts'
import { until } from '../support/until.ts'
import { userKeyring } from '../support/user-keyring.ts'
import { bytes, closeAll, type Recorded } from '../support/world.ts'

const cluster = 'test'
const topic = '/quorate/1/test'
const meshsub = '/meshsub/1.2.0'
const secret = 'the secret of this cluster'
const other = 'what a stranger takes for it'

let world: World
let node: Node
let peer: Recorded
let connection: Connection
let stream: Stream

/** Starts a peer, and connects a bare libp2p node that the test controls. */
async function meet(options: Partial<PortsOptions> = {}): Promise<void> {
  peer = await world.record({ cluster, ...options })
  peer.ports.gossip?.listen(true)
  node = await world.node()
  await dial()
}

async function dial(): Promise<void> {
  const { address, id } = peer.ports
  connection = await node.dial(world.target(address, id), AbortSignal.timeout(2_000))
}

/** Authenticates the node, as a link would. */
async function ask(secrets?: Secrets): Promise<Stream> {
  const link = await connection.newStream(frameProtocol(cluster))
  await initiateHandshake(link, {
    cluster,
    keyring: secrets === undefined ? await userKeyring(cluster) : new Keyring(cluster, secrets),
    initiator: node.libp2p.peerId.toString(),
    responder: peer.ports.id,
  })
  return link
}

async function openGossip(): Promise<void> {
  stream = await connection.newStream(meshsub)
}

/** Signs a message with the node's key, as gossipsub requires. */
async function signed(data: Uint8Array): Promise<RPC.Message> {
  const from = node.libp2p.peerId.toMultihash().bytes
  const message = { from, data, seqno: Uint8Array.from(randomBytes(8)), topic }
  const signing = concat([fromString('libp2p-pubsub:'), RPC.Message.encode(message)])
  return { ...message, signature: await node.privateKey.sign(signing) }
}

function send(rpc: Uint8Array): void {
  stream.send(joinFrames([rpc], framedBytes(rpc.byteLength)))
}

async function publish(data: Uint8Array): Promise<void> {
  send(RPC.encode({ subscriptions: [], messages: [await signed(data)] }))
}

async function tearDown(): Promise<void> {
  connection.abort(new Error('over'))
  await node.stop()
  await closeAll()
}

onEachTransport('pubsub from an authenticated node that breaks the rules', (over) => {
  before(() => {
    world = over
  })

  beforeEach(async () => {
    await meet()
    await ask()
    await openGossip()
  })

  afterEach(tearDown)

  const refused = (count: number) =>
    until(`${count} refused`, () => peer.ports.counters.gossipRefused >= count)

  it('is delivered while the node follows them', async () => {
    const keyring = await userKeyring(cluster)
    const cipher = new MessageCipher({
      cluster,
      keyring,
      purpose: 'gossip',
      clock: { now: () => 0 },
    })
    await publish(cipher.seal(bytes(1)))
    assert.deepEqual((await peer.nth('gossip')).bytes, bytes(1))
  })

  it('is refused when it cannot be read', async () => {
    send(Uint8Array.of(0x0a, 0xff, 0xff))
    await refused(1)
    send(Uint8Array.of(0x12, 0x7f, 1, 2, 3))
    await refused(2)
    assert.deepEqual(peer.of('gossip'), [])
  })

  it('is refused with a missing or forged signature', async () => {
    const data = bytes(1)
    send(RPC.encode({ subscriptions: [], messages: [{ topic, data }] }))
    await refused(1)
    const from = node.libp2p.peerId.toMultihash().bytes
    const { publicKey } = await generateKeyPair('Ed25519')
    const forged = { topic, data, from, seqno: new Uint8Array(8), key: publicKey.raw }
    const signature = new Uint8Array(64).fill(7)
    send(RPC.encode({ subscriptions: [], messages: [{ ...forged, signature }] }))
    await refused(2)
    assert.deepEqual(peer.of('gossip'), [])
  })

  it('on another topic is not delivered', async () => {
    const data = bytes(1)
    send(RPC.encode({ subscriptions: [], messages: [{ topic: 'other', data }] }))
    send(Uint8Array.of(0x0a, 0xff, 0xff))
    await refused(1)
    assert.deepEqual(peer.of('gossip'), [])
    assert.equal(peer.ports.counters.gossipRefused, 1)
  })

  it('is cut off when its declared length exceeds the limit', async () => {
    stream.send(Uint8Array.of(0xff, 0xff, 0xff, 0x01))
    await refused(1)
    assert.deepEqual(peer.of('gossip'), [])
  })
})

onEachTransport('pubsub from an unauthenticated node', (over) => {
  before(() => {
    world = over
  })

  afterEach(tearDown)

  /** Opens a pubsub stream and sends until it is aborted. Asserts that nothing was read. */
  async function isCutOff(): Promise<void> {
    const before = { ...peer.ports.counters }
    // The stream may be aborted before it is fully open.
    await openGossip().catch(() => stream.abort(new Error('it is over')))
    const message = await signed(bytes(1))
    for (const rpc of [
      RPC.encode({ subscriptions: [{ subscribe: true, topic }], messages: [message] }),
      Uint8Array.of(0x0a, 0xff, 0xff),
    ]) {
      if (stream.status === 'open') send(rpc)
    }
    await until('the stream is closed', () => stream.status !== 'open')
    for (const counter of ['gossipIn', 'gossipRefused', 'gossipUnopened'] as const) {
      assert.equal(peer.ports.counters[counter], before[counter], counter)
    }
    assert.deepEqual(peer.of('gossip'), [])
  }

  for (const [what, options] of [
    ['', {}],
    [', with a secret configured', { secret }],
  ] as const) {
    it(`is cut off if the node has not tried to authenticate${what}`, async () => {
      await meet(options)
      await isCutOff()
    })
  }

  it('is cut off if the node used another secret, or none', async () => {
    await meet({ secret })
    for (const secrets of [other, undefined]) {
      await assert.rejects(ask(secrets), /not admitted/)
      await dial()
      await isCutOff()
      await dial()
    }
  })

  it("is cut off on a connection other than that of the node's link", async () => {
    await meet({ secret })
    await ask(secret)
    await dial()
    await isCutOff()
  })

  it('is cut off on a connection that this peer has dialled', async () => {
    await meet()
    const initiator = peer.ports.id
    const responder = node.libp2p.peerId.toString()
    const dialled = new Promise<Connection>((resolve) => {
      void node.libp2p.handle(frameProtocol(cluster), async (link, connection) => {
        await respondToHandshake(link, {
          cluster,
          keyring: await userKeyring(cluster),
          initiator,
          responder,
        })
        resolve(connection)
      })
    })
    peer.ports.streams.connect(responder, world.addressOf(node))
    connection.abort(new Error('it has another one now'))
    connection = await dialled
    await isCutOff()
  })

  it("is cut off when the node's link has ended", async () => {
    await meet({ secret: [secret, other] })
    await ask(other)
    await openGossip()
    peer.ports.rotateSecret(secret)
    await until('the stream is closed', () => stream.status !== 'open')
    await dial()
    await isCutOff()
  })
})

onEachTransport('pubsub that cannot be decrypted', (over) => {
  before(() => {
    world = over
  })

  beforeEach(async () => {
    await meet({ secret })
    await ask(secret)
    await openGossip()
  })

  afterEach(tearDown)

  const cipherFor = (secrets: Secrets, purpose = 'gossip') => {
    const keyring = new Keyring(cluster, secrets)
    return new MessageCipher({ cluster, keyring, purpose, clock: { now: () => 0 } })
  }
  const unopened = (count: number) =>
    until(`${count} unopened`, () => peer.ports.counters.gossipUnopened >= count)

  it('is dropped and counted: plaintext, another secret or purpose, modified, or replayed', async () => {
    await publish(bytes(1, 2, 3))
    await unopened(1)
    await publish(cipherFor(other).seal(bytes(1)))
    await unopened(2)
    await publish(cipherFor(secret, 'datagrams').seal(bytes(1)))
    await unopened(3)
    const good = cipherFor(secret).seal(bytes(7))
    const changed = Uint8Array.from(good)
    changed[changed.byteLength - 1] = (changed.at(-1) ?? 0) ^ 1
    await publish(changed)
    await unopened(4)
    assert.deepEqual(peer.of('gossip'), [])
    await publish(good)
    assert.deepEqual((await peer.nth('gossip')).bytes, bytes(7))
    // It is signed again, so gossipsub treats it as a new message.
    await publish(good)
    await unopened(5)
    assert.equal(peer.of('gossip').length, 1)
    assert.deepEqual([peer.ports.counters.gossipIn, peer.ports.counters.gossipRefused], [1, 0])
  })
})
