/** Which clients a ZooKeeper gateway lets in, on real sockets. */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { appendFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { connect } from 'node:tls'
import { lock } from '@quorate/recipes'
import { onEachThread } from '@quorate/test-support/each-thread'
import { createPeer, uniqueCluster } from '@quorate/test-support/peers'
import { until } from '@quorate/test-support/until'
import { errors, opcodes } from '@quorate/zookeeper'
import type { Peer } from 'quorate'
import { digestOf, serveZooKeeper, type ZooKeeperTlsOptions } from 'quorate/zookeeper'
import { type Issued, issue } from '../../zookeeper/support/certificates.ts'
import { fourLetters, RawClient, socketTo } from '../../zookeeper/support/raw-client.ts'

const elsewhere = '192.0.2.0/24'
const warnings: string[] = []
const ignore = () => {}
const logger = {
  debug: ignore,
  info: ignore,
  error: ignore,
  warn: (fields: object) => void warnings.push(`${(fields as { err?: Error }).err}`),
}
const warned = (pattern: RegExp) =>
  until(`a warning like ${pattern}`, () => warnings.some((text) => pattern.test(text)), 30_000)
const exists = async (client: RawClient) => (await client.read(opcodes.exists, '/')).error

async function firstLeaf(client: RawClient, path: string): Promise<string> {
  const { body } = await client.read(opcodes.getChildren, path || '/')
  const name = body.list(() => body.text()).find((each) => each !== 'zookeeper')
  return name === undefined ? path : await firstLeaf(client, `${path}/${name}`)
}

onEachThread('access to a gateway', function (worker) {
  this.timeout(60_000)
  let peer: Peer

  before(async () => {
    peer = await createPeer({
      cluster: uniqueCluster('access'),
      bootstrap: { expect: 1 },
      worker,
      logger,
    })
    await peer.ready()
  })

  beforeEach(() => void warnings.splice(0))
  after(() => peer.stop())

  it('closes a client outside `allow` unread, and tells the operator', async () => {
    await using gateway = await serveZooKeeper(peer, { listen: 0, allow: elsewhere })
    assert.equal(await fourLetters(gateway.address, 'ruok'), '')
    await assert.rejects(RawClient.connect(gateway.address))
    await warned(/refused a client at 127\.0\.0\.1.*--zookeeper-allow/)
  })

  it('asks for a credential only outside `allow`', async () => {
    const digests = [digestOf('a', 'b')]
    await using near = await serveZooKeeper(peer, { listen: 0, digests, allow: '127.0.0.0/8' })
    await using far = await serveZooKeeper(peer, { listen: 0, digests, allow: elsewhere })
    assert.equal(await exists(await RawClient.connect(near.address)), errors.ok)
    assert.equal(await exists(await RawClient.connect(far.address)), errors.authRequired)
    const member = await RawClient.connect(far.address)
    await member.auth('a:b')
    assert.equal(await exists(member), errors.ok)
  })

  it('logs a client with a wrong password, without its name or password', async () => {
    await using gateway = await serveZooKeeper(peer, { listen: 0, digests: [digestOf('a', 'b')] })
    const client = await RawClient.connect(gateway.address)
    await client.auth('hunter:outdated')
    assert.equal(await exists(client), errors.authRequired)
    await warned(/refused a client at 127\.0\.0\.1, because its name and password match no/)
    assert.doesNotMatch(warnings.join(), /hunter|outdated/)
  })

  it('names TLS for a TLS client on a plain port, and sizes for a large request', async () => {
    await using gateway = await serveZooKeeper(peer, { listen: 0 })
    for (const size of [1_500_000, 3_000_000]) {
      const client = await RawClient.connect(gateway.address)
      await assert.rejects(client.create('/a', 0, 'x'.repeat(size)))
    }
    await warned(/at 127\.0\.0\.1.* 1500049 bytes, and the limit is 1114112; raise `valueBytes`/)
    await warned(/at 127\.0\.0\.1.* 3000049 bytes, and the limit is 1114112; no setting allows/)
    assert.doesNotMatch(warnings.join(), /TLS/)
    await once(connect({ socket: socketTo(gateway.address) }), 'error')
    await warned(/uses TLS on a plain port/)
  })

  it('keeps a confined client from deleting a native lock', async () => {
    await using gateway = await serveZooKeeper(peer, { listen: 0, subtrees: ['/kafka'] })
    await using held = await lock(peer, 'report').acquire()
    await using unconfined = await serveZooKeeper(peer, { listen: 0 })
    const path = await firstLeaf(await RawClient.connect(unconfined.address), '')
    assert.match(path, /report/)
    const client = await RawClient.connect(gateway.address)
    const reply = await client.call(opcodes.delete, (out) => out.text(path).int(-1))
    assert.equal(reply.error, errors.noPermission)
    assert.ok(held.isHeld && (await peer.state.get(path)))
    assert.equal((await client.create('/kafka')).error, errors.ok)
  })

  describe('over TLS', () => {
    let directory = ''
    let authority: Issued
    let member: Issued
    let tls: ZooKeeperTlsOptions

    before(function () {
      if (!/^OpenSSL [3-9]/.test(`${spawnSync('openssl', ['version']).stdout}`)) this.skip()
      directory = mkdtempSync(join(tmpdir(), 'quorate-tls-'))
      authority = issue(directory, 'authority', '/CN=Authority')
      member = issue(directory, 'member', '/CN=member', authority)
      const { storeFile } = issue(directory, 'server', '/CN=gateway', authority)
      tls = { certFile: storeFile, keyFile: storeFile, caFile: authority.certFile }
    })

    after(() => directory === '' || rmSync(directory, { recursive: true, force: true }))

    function secure(address: string, own?: Issued, session?: Buffer) {
      const store = own && readFileSync(own.storeFile)
      const options = { ca: readFileSync(authority.certFile), cert: store, key: store, session }
      return connect({ host: '127.0.0.1', port: Number(address.split(':')[1]), ...options }).on(
        'error',
        ignore,
      )
    }

    it('needs a trusted certificate, even from an allowed address', async () => {
      await using gateway = await serveZooKeeper(peer, { listen: 0, tls, allow: 'localhost' })
      await assert.rejects(RawClient.over(secure(gateway.address)))
      await warned(/it sent no certificate/)
      await assert.rejects(
        RawClient.over(secure(gateway.address, issue(directory, 'self', '/CN=member'))),
      )
      await assert.rejects(RawClient.connect(gateway.address))
      assert.equal(await exists(await RawClient.over(secure(gateway.address, member))), errors.ok)
    })

    it('trusts an issuing authority of the CA file, and neither its root nor its siblings', async () => {
      const ours = issue(directory, 'ours', '/CN=Ours', authority, true)
      const sibling = issue(directory, 'sibling', '/CN=Sibling', authority, true)
      const namesake = issue(directory, 'namesake', '/CN=Ours', authority, true)
      const below = issue(directory, 'below', '/CN=Below', ours, true)
      const clientOf = (...chain: Issued[]) => {
        const own = issue(directory, 'client', '/CN=client', chain[0])
        for (const { certFile } of chain.slice(1))
          appendFileSync(own.storeFile, readFileSync(certFile))
        return RawClient.over(secure(gateway.address, own))
      }
      const caFile = join(directory, 'bundle')
      writeFileSync(caFile, `# Ours\n${readFileSync(ours.certFile)}`.replaceAll('\n', '\r\n'))
      await using gateway = await serveZooKeeper(peer, { listen: 0, tls: { ...tls, caFile } })
      // The first signs the client's certificate, and the client sends the others along.
      for (const chain of [[ours], [ours, ours, authority], [below, below]]) {
        assert.equal(await exists(await clientOf(...chain)), errors.ok)
      }
      for (const issuer of [sibling, namesake, authority]) {
        await assert.rejects(clientOf(issuer, issuer, ours, authority))
      }
      await warned(/its certificate is not trusted/)
    })

    it("with 'want' and no other way in, still closes a client without a certificate", async () => {
      await using gateway = await serveZooKeeper(peer, {
        listen: 0,
        tls: { ...tls, clientAuth: 'want' },
      })
      await assert.rejects(RawClient.over(secure(gateway.address)))
    })

    it('a resumed TLS session has the rights of the first, and no more', async () => {
      const options = {
        tls: { ...tls, clientAuth: 'want' },
        digests: [digestOf('a', 'b')],
      } as const
      await using gateway = await serveZooKeeper(peer, { listen: 0, ...options })
      for (const [own, error] of [
        [member, errors.ok],
        [undefined, errors.authRequired],
      ] as const) {
        const [session] = await once(secure(gateway.address, own), 'session')
        const socket = secure(gateway.address, undefined, session)
        const client = await RawClient.over(socket)
        assert.ok(socket.isSessionReused())
        assert.equal(await exists(client), error)
      }
    })

    it('handshakes that never start keep no client out, and do not delay closing', async () => {
      const gateway = await serveZooKeeper(peer, { listen: 0, tls, maxConnections: 1 })
      const idle = socketTo(gateway.address).resume()
      const isDropped = new Promise((resolve) => idle.once('close', resolve))
      await once(idle, 'connect')
      assert.equal(await exists(await RawClient.over(secure(gateway.address, member))), errors.ok)
      await isDropped
      await once(socketTo(gateway.address), 'connect')
      await gateway.close()
    })

    it("refuses another certificate's key, and an empty file of authorities", async () => {
      const caFile = join(directory, 'empty')
      writeFileSync(caFile, '')
      const serve = (more: object) => serveZooKeeper(peer, { listen: 0, tls: { ...tls, ...more } })
      await assert.rejects(serve({ keyFile: member.keyFile }), /keyFile must be the key of/)
      await assert.rejects(serve({ caFile }), /caFile must be a PEM file/)
    })
  })
})
