/** The gateway's options for access, as people type and save them. */
import assert from 'node:assert/strict'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { inspect } from 'node:util'
import { Admission, ipOf } from '@quorate/peer/internal'
import { digestOf } from '../src/digests.ts'
import { loadZooKeeperOptions as load, type ZooKeeperOptions } from '../src/options.ts'

const password = 'hunter2'
const login = 'org.apache.zookeeper.server.auth.DigestLoginModule required'

async function refuses(options: ZooKeeperOptions, message: RegExp): Promise<void> {
  await assert.rejects(load(options), (error: Error & { code: string }) => {
    assert.equal(error.code, 'ERR_QUORATE_OPTION')
    assert.match(error.message, message)
    assert.ok(!inspect(error, { depth: 9 }).includes(password), error.message)
    return true
  })
}

describe("a gateway's options", () => {
  let directory: string
  let files = 0
  const fileOf = (content: string | Buffer) => {
    const file = join(directory, `${++files}`)
    writeFileSync(file, content)
    return file
  }

  before(() => {
    directory = mkdtempSync(join(tmpdir(), 'quorate-gateway-'))
  })

  after(() => rmSync(directory, { recursive: true, force: true }))

  it('keep the gateway on loopback until they say which clients may enter', async () => {
    for (const more of [{}, { allow: [] }, { allow: ' ' }, { subtrees: ['/a'] }]) {
      await refuses({ listen: '0.0.0.0:2181', ...more }, /on loopback unless allow/)
    }
  })

  const subnets: [allow: string | string[], inside: string[], outside: string[]][] = [
    ['10.0.0.0/8', ['10.255.0.1', '::ffff:10.0.0.1'], ['11.0.0.1', '127.0.0.1', '::a00:1']],
    ['10.1.2.3/16', ['10.1.9.9'], ['10.2.2.3']],
    ['10.1.0.0/255.255.0.0', ['10.1.9.9'], ['10.2.0.0']],
    [
      [' 10.0.0.1, 10.0.0.3;\n[FD00::]/8,', 'localhost'],
      ['10.0.0.3', 'fd12::1', '::1'],
      ['10.0.0.2'],
    ],
    ['::ffff:10.0.0.0/104 ::FFFF:c0a8:107', ['10.9.9.9', '192.168.1.7'], ['192.168.1.8']],
    ['fe80::/10', ['fe80::1%eth0'], ['fd00::1']],
    ['::/0', ['2001:db8::1'], ['10.0.0.1', '::ffff:10.0.0.1']],
    ['0.0.0.0/0', ['192.0.2.1'], ['::1']],
  ]
  for (const [allow, inside, outside] of subnets) {
    it(`allow ${JSON.stringify(allow)} trusts exactly its addresses`, async () => {
      const admission = new Admission(await load({ listen: '[::]:0', allow }))
      const entering = [...inside, ...outside].filter((remoteAddress) =>
        admission.mayEnter(ipOf({ remoteAddress })),
      )
      assert.deepEqual(entering, inside)
    })
  }

  it('refuse a subnet that is not clear, instead of guessing a wider one', async () => {
    const wrong = [
      '10.0.0.0/',
      '10.0.0.0/33',
      '10/8',
      '10.0.0.*',
      '010.0.0.1',
      '10.0.0.1:2181',
      'kafka',
      '0.0.0.0',
      '10.0.0.1/0.0.0.0',
      '10.0.0.0/0.0.0.255',
      '::ffff:10.0.0.0/8',
      'fe80::1%eth0',
      7,
    ]
    for (const allow of wrong) await refuses({ allow: allow as string }, /^allow must be/)
  })

  it('read users from lines, only in UTF-8, and keep no password', async () => {
    const text = `\ufeff# DigestLoginModule required\r\napp:${password}\r\n\r\n b : c:#d \r\n`
    const options = await load({ usersFile: fileOf(text) })
    assert.deepEqual(options.digests, [digestOf('app', password), digestOf('b', 'c:#d')])
    assert.ok(!inspect(options, { depth: 9 }).includes(password))
    for (const bytes of [Buffer.from(text, 'utf16le'), Buffer.from('app:größe', 'latin1')]) {
      await assert.rejects(load({ usersFile: fileOf(bytes) }), /save it as UTF-8/)
    }
  })

  it('read only the section Server of a JAAS file', async () => {
    const usersFile = fileOf(`QuorumServer { ${login} user_peer="x"; };
      Server {
        ${login} // user_old="x"
        /* user_older="x" */ user_app = "a//b;}\\"" user_b=plain;
      };
      Client { ${login} user_c="x"; };`)
    const { digests } = await load({ usersFile })
    assert.deepEqual(digests, [digestOf('app', 'a//b;}"'), digestOf('b', 'plain')])
  })

  it('say where a file is wrong, and never show a password', async () => {
    await refuses({ usersFile: fileOf(`a:b\napp ${password}`) }, /line 2/)
    await refuses({ usersFile: fileOf(`a:b\na:${password}`) }, /each name once \(see line 2\)/)
    await refuses({ usersFile: fileOf('# nobody') }, /lines of name:password/)
    await refuses({ usersFile: fileOf(`Client { ${login} password="${password}"; };`) }, /Server/)
    await refuses({ usersFile: fileOf(`Server { ${login} user_a="\${word}"; };`) }, /written out/)
    await refuses({ usersFile: fileOf('#'.repeat(2 ** 20 + 1)) }, /at most 1 MiB/)
    await refuses({ usersFile: `app:${password}` }, /readable file/)
    await refuses({ superUsers: [`admin:${password}`] }, /^superUsers/)
    await refuses({ superUsers: ['x509:CN=a'] }, /tls\.caFile/)
    const wrong = fileOf(password)
    await refuses({ tls: { certFile: wrong, keyFile: `-----\n${password}` } }, /not its content/)
    await refuses({ tls: { certFile: wrong, keyFile: wrong } }, /certFile must be a PEM file/)
  })

  it("take a super user by name, or by ZooKeeper's superDigest", async () => {
    const [own, other] = [digestOf('admin', password), digestOf('super', 'x')]
    const usersFile = fileOf(`admin:${password}`)
    const { superUsers } = await load({ usersFile, superUsers: ['admin', other] })
    assert.deepEqual(superUsers, ['sasl:admin', `digest:${own}`, `digest:${other}`])
  })

  it('refuse subtrees that would not confine as meant', async () => {
    for (const subtrees of [[], [''], ['kafka'], ['//'], ['/a/*'], ['/a/../b'], '/a']) {
      await refuses({ subtrees: subtrees as string[] }, /^subtrees must be/)
    }
  })
})
