/** SASL DIGEST-MD5 against a client written from RFC 2831. `test/zookeeper` runs Java's client. */
import assert from 'node:assert/strict'
import { createHash } from 'node:crypto'
import { errors, opcodes } from '../../src/index.ts'
import { Bench, type Socket } from '../support/bench.ts'
import { call, createWith, read } from '../support/requests.ts'

type Fields = Record<string, string | undefined>

const md5 = (text: string) => createHash('md5').update(text, 'latin1').digest()
const hex = (text: string) => md5(text).toString('hex')
const users = ['app', 'admin', 'a"b,c'].map((name) => ({
  name,
  secrets: [md5(`${name}:zk-sasl-md5:word`)],
}))

function proof(fields: Fields, password: string, method: string): string {
  const { username, realm, nonce, cnonce, authzid, nc, qop = 'auth' } = fields
  const secret = md5(`${username}:${realm}:${password}`).toString('latin1')
  const a1 = hex(`${secret}:${nonce}:${cnonce}${authzid === undefined ? '' : `:${authzid}`}`)
  return hex(`${a1}:${nonce}:${nc}:${cnonce}:${qop}:${hex(`${method}:${fields['digest-uri']}`)}`)
}

function send(socket: Socket, token: string) {
  const { error, body } = call(socket, opcodes.sasl, (out) => out.text(token))
  return { error, token: body.text() }
}

function respond(socket: Socket, changes: Fields = {}, password = 'word') {
  const nonce = /nonce="(\w+)"/.exec(send(socket, '').token)?.[1]
  const fields = {
    username: 'app',
    realm: 'zk-sasl-md5',
    nonce,
    cnonce: 'abc',
    nc: '00000001',
    qop: 'auth',
    'digest-uri': 'zookeeper/zk-sasl-md5',
    ...changes,
  }
  const text = Object.entries({ ...fields, response: proof(fields, password, 'AUTHENTICATE') })
    .filter(([, value]) => value !== undefined)
    .map(([name, value]) => `${name}=${JSON.stringify(value)}`)
    .join(' , ')
  return { text, rspauth: `rspauth=${proof(fields, password, '')}` }
}

describe('SASL DIGEST-MD5', () => {
  const connect = (bench = new Bench({ users })) => bench.connect()

  it("the test's client computes the example of RFC 2831", () => {
    const fields = {
      username: 'chris',
      realm: 'elwood.innosoft.com',
      nonce: 'OA6MG9tEQGm2hh',
      cnonce: 'OA6MHXh6VqTrRk',
      nc: '00000001',
      'digest-uri': 'imap/elwood.innosoft.com',
    }
    assert.equal(proof(fields, 'secret', 'AUTHENTICATE'), 'd388dad90d4bbd760a152321f2143af7')
    assert.equal(proof(fields, 'secret', ''), 'ea40f60335c427b5527b84dbabcdfffd')
  })

  it('admits a user, and proves that the gateway knows the password too', () => {
    for (const changes of [{}, { authzid: 'app' }, { qop: undefined }, { username: 'a"b,c' }]) {
      const socket = connect()
      const { text, rspauth } = respond(socket, changes)
      assert.deepEqual(send(socket, text), { error: errors.ok, token: rspauth })
      assert.equal(call(socket, opcodes.exists, read('/')).error, errors.ok)
    }
  })

  const wrong: Record<string, (socket: Socket) => string> = {
    'a wrong password': (socket) => respond(socket, {}, 'other').text,
    "an unknown user with another's password": (socket) => respond(socket, { username: 'x' }).text,
    'another nonce': (socket) => respond(socket, { nonce: '00' }).text,
    'a second use of the nonce': (socket) => respond(socket, { nc: '00000002' }).text,
    'another service': (socket) => respond(socket, { 'digest-uri': 'imap/zk-sasl-md5' }).text,
    'a security layer': (socket) => respond(socket, { qop: 'auth-conf' }).text,
    'acting as another user': (socket) => respond(socket, { authzid: 'admin' }).text,
    'a repeated field': (socket) => `${respond(socket).text},username="admin"`,
    'an open quotation': (socket) => `${respond(socket).text},x="`,
    'an overlong response': (socket) => `${respond(socket).text},x=${'y'.repeat(4_096)}`,
    'a second empty token': (socket) => respond(socket) && '',
    'another mechanism': () => 'kerberos ticket',
  }
  for (const [name, tokenOf] of Object.entries(wrong)) {
    it(`answers ${name} with AuthFailed and a null token, and closes`, () => {
      const socket = connect()
      assert.deepEqual(send(socket, tokenOf(socket)), { error: errors.authFailed, token: '' })
      assert.equal(socket.closed, 'finished')
    })
  }

  it('refuses a response that was recorded on another connection', () => {
    const bench = new Bench({ users })
    const { text } = respond(connect(bench))
    const second = connect(bench)
    send(second, '')
    assert.equal(send(second, text).error, errors.authFailed)
  })

  it('serves nothing between the challenge and the response', () => {
    const socket = connect()
    send(socket, '')
    assert.equal(call(socket, opcodes.exists, read('/')).error, errors.authRequired)
  })

  it('a sasl ACL lets in its user and the super user', () => {
    const bench = new Bench({ users, superUsers: ['sasl:admin'] })
    const sockets = users.map(({ name }) => {
      const socket = connect(bench)
      send(socket, respond(socket, { username: name }).text)
      return socket
    })
    call(sockets[0] as Socket, opcodes.create, createWith('/a', [31, 'auth', '']))
    const results = sockets.map((socket) => call(socket, opcodes.getData, read('/a')).error)
    assert.deepEqual(results, [errors.ok, errors.ok, errors.noPermission])
  })
})
