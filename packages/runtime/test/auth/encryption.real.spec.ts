import assert from 'node:assert/strict'
import { inspect } from 'node:util'
import type { QuorateError } from '@quorate/kernel'
import { encryptionOverheadBytes, isEncrypted, MessageCipher } from '../../src/auth/encryption.ts'
import { Keyring } from '../../src/auth/keyring.ts'
import { bytes } from '../support/world.ts'

const old = 'the old secret, long enough'
const next = 'the next secret, long enough'
const message = Uint8Array.from({ length: 300 }, (_, i) => i & 0xff)

function make(secrets: ConstructorParameters<typeof Keyring>[1], cluster = 'test') {
  const keyring = new Keyring(cluster, secrets)
  let now = 0
  const cipher = new MessageCipher({
    cluster,
    keyring,
    purpose: 'datagrams',
    clock: { now: () => now },
  })
  const pass = (ms: number) => {
    now += ms
  }
  return { keyring, cipher, pass }
}

describe('an encrypted message', () => {
  it('is decrypted with the secret, and is at most 50 bytes longer', () => {
    const [a, b] = [make(old), make(old)]
    const packet = a.cipher.seal(message)
    assert.equal(packet.byteLength, message.byteLength + encryptionOverheadBytes)
    assert.ok(encryptionOverheadBytes <= 50)
    assert.ok(isEncrypted(packet))
    const opened = b.cipher.open(packet)
    assert.deepEqual(opened, message)
    // A Buffer would share its memory on slice.
    assert.equal(Object.getPrototypeOf(opened), Uint8Array.prototype)
    assert.deepEqual(b.cipher.open(a.cipher.seal(new Uint8Array(0))), new Uint8Array(0))
  })

  it('shows nothing of the message, and never the same bytes twice', () => {
    const { cipher } = make(old)
    const plain = new Uint8Array(64).fill(7)
    const [one, two] = [cipher.seal(plain), cipher.seal(plain)]
    assert.notDeepEqual(one, two)
    assert.ok(!Buffer.from(one).includes(Buffer.from([7, 7, 7, 7, 7, 7])))
    // Each process has its own key, so the first messages of two differ in salt and ciphertext.
    const three = make(old).cipher.seal(plain)
    assert.notDeepEqual(one.subarray(1, 17), three.subarray(1, 17))
    assert.notDeepEqual(one.subarray(21), three.subarray(21))
  })

  it('is rejected with another secret, cluster or purpose', () => {
    const packet = make(old).cipher.seal(message)
    assert.equal(make(next).cipher.open(packet), 'unopened')
    assert.equal(make(old, 'tess').cipher.open(packet), 'unopened')
    const cluster = 'test'
    const keyring = new Keyring(cluster, old)
    const gossip = new MessageCipher({
      cluster,
      keyring,
      purpose: 'gossip',
      clock: { now: () => 0 },
    })
    assert.equal(gossip.open(packet), 'unopened')
  })

  it('is rejected when a bit is flipped or it is truncated', () => {
    const [a, b] = [make(old), make(old)]
    assert.deepEqual(b.cipher.open(a.cipher.seal(message)), message)
    const packet = a.cipher.seal(bytes(1, 2, 3))
    for (let bit = 0; bit < packet.byteLength * 8; bit++) {
      const changed = packet.slice()
      changed[bit >> 3] = (changed[bit >> 3] as number) ^ (1 << (bit & 7))
      b.pass(100)
      assert.equal(typeof b.cipher.open(changed), 'string', `bit ${bit}`)
    }
    for (let length = 0; length < packet.byteLength; length++) {
      b.pass(100)
      assert.equal(typeof b.cipher.open(packet.subarray(0, length)), 'string')
    }
    assert.deepEqual(
      b.cipher.open(packet),
      bytes(1, 2, 3),
      'a failed packet is not counted as seen',
    )
  })

  it('gets a new salt when the numbers run out, so that none is reused', () => {
    const [cluster, keyring] = ['test', new Keyring('test', old)]
    const options = { cluster, keyring, purpose: 'datagrams', clock: { now: () => 0 } } as const
    const a = new MessageCipher({ ...options, after: 2 ** 32 - 3 })
    const b = make(old)
    const packets = [1, 2, 3, 4].map(() => a.seal(message))
    const [salts, numbers] = [[1, 17] as const, [17, 21] as const].map((part) =>
      packets.map((packet) => Buffer.from(packet.subarray(...part)).toString('hex')),
    )
    assert.deepEqual(numbers, ['fffffffe', 'ffffffff', '00000001', '00000002'])
    assert.equal(salts?.[0], salts?.[1])
    assert.notEqual(salts?.[1], salts?.[2])
    assert.equal(salts?.[2], salts?.[3])
    for (const packet of packets) assert.deepEqual(b.cipher.open(packet), message)
  })

  it('is accepted once, in any order within the window', () => {
    const [a, b] = [make(old), make(old)]
    const packets = Array.from({ length: 1_500 }, () => a.cipher.seal(message))
    for (const packet of packets.toReversed()) assert.deepEqual(b.cipher.open(packet), message)
    for (const packet of packets) assert.equal(b.cipher.open(packet), 'replayed')
  })

  it('counts as seen if it is older than the window', () => {
    const [a, b] = [make(old), make(old)]
    const late = a.cipher.seal(message)
    for (let i = 0; i < 3_000; i++) b.cipher.open(a.cipher.seal(message))
    assert.equal(b.cipher.open(late), 'replayed')
  })

  it('is rate-limited for unknown senders, but never for known ones', () => {
    const [a, b] = [make(old), make(old)]
    assert.deepEqual(b.cipher.open(a.cipher.seal(message)), message)
    const garbage = a.cipher.seal(message)
    let tried = 0
    for (let i = 0; i < 5_000; i++) {
      garbage.set([i & 0xff, i >> 8], 1)
      if (b.cipher.open(garbage) === 'unopened') tried++
      assert.deepEqual(b.cipher.open(a.cipher.seal(message)), message)
    }
    assert.ok(tried < 1_000, `${tried} tried`)
    assert.equal(b.cipher.open(make(old).cipher.seal(message)), 'untried')
    b.pass(1_000)
    assert.deepEqual(b.cipher.open(make(old).cipher.seal(message)), message)
  })

  it("is accepted from a known sender's address while its salt is forged elsewhere", () => {
    const [a, b] = [make(old), make(old)]
    assert.deepEqual(b.cipher.open(a.cipher.seal(message), 'a:1'), message)
    let tried = 0
    for (let i = 0; i < 5_000; i++) {
      const forged = a.cipher.seal(message)
      forged[forged.byteLength - 1] = (forged.at(-1) as number) ^ 1
      if (b.cipher.open(forged, `x:${i}`) === 'unopened') tried++
      assert.deepEqual(b.cipher.open(a.cipher.seal(message), 'a:1'), message)
    }
    assert.equal(tried, 499)
    // At a new address, the sender counts as new until it sends an expected reply.
    assert.equal(b.cipher.open(a.cipher.seal(message), 'a:2'), 'untried')
    b.cipher.expect('a:2')
    assert.deepEqual(b.cipher.open(a.cipher.seal(message), 'a:2'), message)
    assert.deepEqual(b.cipher.open(a.cipher.seal(message), 'a:2'), message)
    assert.equal(b.cipher.open(a.cipher.seal(message), 'a:1'), 'untried')
  })

  it("is accepted from a known sender's address while its other messages are replayed", () => {
    const [a, b] = [make(old), make(old)]
    assert.deepEqual(b.cipher.open(a.cipher.seal(message), 'a:1'), message)
    for (let i = 0; i < 600; i++) b.cipher.open(a.cipher.seal(message), 'x:1')
    assert.equal(b.cipher.open(a.cipher.seal(message), 'x:1'), 'untried')
    for (let i = 0; i < 10; i++) {
      assert.deepEqual(b.cipher.open(a.cipher.seal(message), 'a:1'), message)
    }
  })

  it('is tried once for each expected reply, even during a flood', () => {
    const [a, b] = [make(old), make(old)]
    for (let i = 0; i < 600; i++) b.cipher.open(make(next).cipher.seal(message), 'x:1')
    assert.equal(b.cipher.open(a.cipher.seal(message), 'a:1'), 'untried')
    b.cipher.expect('a:1')
    // A packet with the wrong secret also uses up the expected reply.
    assert.equal(b.cipher.open(make(next).cipher.seal(message), 'a:1'), 'unopened')
    assert.equal(b.cipher.open(a.cipher.seal(message), 'a:1'), 'untried')
    b.cipher.expect('a:1')
    assert.deepEqual(b.cipher.open(a.cipher.seal(message), 'a:1'), message)
    assert.deepEqual(b.cipher.open(a.cipher.seal(message), 'a:1'), message, 'known from now on')
  })

  it('is accepted from a known sender after a rotation, even during a flood', () => {
    const [a, b] = [make(old), make(old)]
    const first = a.cipher.seal(message)
    assert.deepEqual(b.cipher.open(first), message)
    const garbage = new Uint8Array(first)
    for (let i = 0; i < 600; i++) {
      garbage.set([i & 0xff, i >> 8], 1)
      b.cipher.open(garbage)
    }
    assert.equal(b.cipher.open(make(old).cipher.seal(message)), 'untried')
    const packets = [first]
    for (const step of [[old, next], [next, old], [old, next], [next, old], next] as const) {
      for (const { keyring } of [a, b]) keyring.rotate(step)
      const packet = a.cipher.seal(message)
      assert.deepEqual(b.cipher.open(packet), message, String(step))
      packets.push(packet)
    }
    // Numbers are never reused under any secret, or rotating back would reuse a nonce.
    assert.equal(new Set(packets.map((packet) => packet.subarray(1, 21).join())).size, 6)
    for (const packet of packets) assert.equal(b.cipher.open(packet), 'replayed')
  })

  it('is tracked for a limited number of senders, evicting the least recently heard', () => {
    const b = make(old)
    const first = make(old)
    const heard = [first.cipher.seal(message)]
    assert.deepEqual(b.cipher.open(heard[0] as Uint8Array), message)
    for (let i = 0; i < 4_097; i++) {
      b.pass(10)
      // A sender that is heard continuously is never evicted.
      heard.push(first.cipher.seal(message))
      assert.deepEqual(b.cipher.open(heard.at(-1) as Uint8Array), message)
      assert.deepEqual(b.cipher.open(make(old).cipher.seal(message)), message)
    }
    for (const packet of heard) assert.equal(b.cipher.open(packet), 'replayed')
  })

  it('is never lost between any two peers during a three-step rotation', () => {
    const peers = [make(old), make(old), make(old)]
    const all = (when: string) => {
      for (const from of peers) {
        for (const to of peers) {
          const opened = to.cipher.open(from.cipher.seal(message))
          assert.deepEqual(opened, message, when)
        }
      }
    }
    for (const step of [[old, next], [next, old], next] as const) {
      for (const [i, { keyring }] of peers.entries()) {
        keyring.rotate(step)
        all(`step ${String(step)}, peer ${i}`)
      }
    }
    assert.equal(peers[0]?.cipher.open(make(old).cipher.seal(message)), 'unopened')
  })

  it('is rejected if a known sender uses a removed secret', () => {
    const [a, b] = [make(old), make(old)]
    assert.deepEqual(b.cipher.open(a.cipher.seal(message)), message)
    for (const step of [[old, next], [next, old], next] as const) b.keyring.rotate(step)
    assert.equal(b.cipher.open(a.cipher.seal(message)), 'unopened')
  })
})

describe('keyring', () => {
  it('refuses a rotation that skips a step, and keeps its secrets', () => {
    const { keyring } = make(old)
    for (const step of [next, [next, old]] as const) {
      assert.throws(
        () => keyring.rotate(step),
        (error: QuorateError) => {
          assert.equal(error.code, 'ERR_QUORATE_OPTION')
          assert.ok(!error.message.includes(next))
          return true
        },
      )
    }
    assert.equal(keyring.held.length, 1)
    assert.equal(keyring.held[0], keyring.encryption)
  })

  it('shows no secret when it is inspected', () => {
    const { keyring, cipher } = make([old, next])
    cipher.seal(message)
    for (const thing of [keyring, keyring.held, keyring.encryption, cipher]) {
      const shown = inspect(thing, { depth: 9, showHidden: true }) + JSON.stringify(thing)
      assert.ok(!shown.includes(old) && !shown.includes(next), shown)
    }
  })
})
