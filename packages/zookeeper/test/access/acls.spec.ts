/** What a private node shows to other clients, and what the super user may do. */
import assert from 'node:assert/strict'
import { errors, opcodes } from '../../src/index.ts'
import { Bench, create, type Socket, type Writing } from '../support/bench.ts'
import {
  authenticate,
  call,
  createWith,
  eventsOf,
  multi,
  read,
  setData,
  setWatches,
  stepError,
} from '../support/requests.ts'

const superUsers = ['digest:super:xQJmxLMiHGwaqBvst5y6rkB6HQs=', 'x509:CN=admin']
const path = '/private'

describe('ACLs', () => {
  let bench: Bench
  let owner: Socket
  let other: Socket

  beforeEach(() => {
    bench = new Bench({ superUsers })
    ;[owner, other] = [bench.connect(), bench.connect()]
    authenticate(owner, 'owner:password')
    call(owner, opcodes.create, createWith(path, [31, 'auth', '']))
    call(owner, opcodes.create, create(`${path}/child`))
  })

  const guarded: [keyof typeof opcodes, Writing][] = [
    ['exists', read(path, true)],
    ['getData', read(path, true)],
    ['getChildren', read(path, true)],
    ['getChildren2', read(path, true)],
    ['getAcl', (out) => out.text(path)],
    ['getAllChildrenNumber', (out) => out.text(path)],
    ['check', (out) => out.text(path).int(0)],
    ['setData', setData(path)],
    ['create', create(`${path}/new`)],
    ['delete', (out) => out.text(`${path}/child`).int(-1)],
    ['setAcl', (out) => out.text(path).int(1).int(31).text('world').text('anyone').int(-1)],
  ]
  for (const [name, write] of guarded) {
    it(`${name} answers NoAuth and leaves no watch, except to the super user`, () => {
      assert.equal(call(other, opcodes[name], write).error, errors.noPermission)
      const watches = call(other, opcodes.checkWatches, (out) => out.text(path).int(3))
      assert.equal(watches.error, errors.noWatcher)
      authenticate(other, 'super:wrong')
      assert.equal(call(other, opcodes[name], write).error, errors.noPermission)
      authenticate(other, 'super:admin')
      assert.equal(call(other, opcodes[name], write).error, errors.ok)
    })
  }

  it("a multi's check and a multiRead need the right to read, whatever the version", () => {
    const replies = [
      ...[0, 7].map((version) =>
        call(other, opcodes.multi, multi([opcodes.check, (out) => out.text(path).int(version)])),
      ),
      call(other, opcodes.multiRead, multi([opcodes.getData, read(path)])),
      call(other, opcodes.multiRead, multi([opcodes.getChildren, read(path)])),
    ]
    assert.deepEqual(replies.map(stepError), Array(4).fill(errors.noPermission))
  })

  it('no kind of watch reveals a change of a private node', () => {
    call(other, opcodes.addWatch, (out) => out.text('/').int(1))
    call(other, opcodes.exists, read('/later', true))
    assert.deepEqual(call(other, opcodes.setWatches2, setWatches(path, 5)).events, [])
    assert.equal(call(owner, opcodes.setWatches2, setWatches(path, 5)).events.length, 3)
    call(owner, opcodes.setData, setData(path))
    call(owner, opcodes.create, createWith('/later', [31, 'auth', '']))
    call(owner, opcodes.delete, (out) => out.text('/later').int(-1))
    call(owner, opcodes.create, create('/public'))
    assert.deepEqual(eventsOf(other), ['/public'])
  })

  it('getACL shows a hash only to a client that may change the list', () => {
    call(owner, opcodes.create, createWith('/a', [31, 'auth', ''], [1, 'world', 'anyone']))
    const firstId = (socket: Socket) => {
      const { body } = call(socket, opcodes.getAcl, (out) => out.text('/a'))
      return body.list(() => [body.int(), body.text(), body.text()])[0]?.[2]
    }
    assert.equal(firstId(other), 'owner:x')
    assert.match(`${firstId(owner)}`, /^owner:.{27}=$/)
    assert.equal(firstId(bench.connect({ subject: 'CN=admin' })), firstId(owner))
  })

  it('a certificate is an identity of the scheme x509', () => {
    const [app, stranger] = [
      bench.connect({ subject: 'CN=app' }),
      bench.connect({ subject: 'CN=b' }),
    ]
    call(app, opcodes.create, createWith('/a', [31, 'auth', '']))
    const results = [app, stranger].map((each) => call(each, opcodes.getData, read('/a')).error)
    assert.deepEqual(results, [errors.ok, errors.noPermission])
  })

  it('a client can neither claim an identity of the new schemes nor store a malformed one', () => {
    for (const scheme of ['super', 'sasl', 'x509']) {
      const claim = call(bench.connect(), opcodes.auth, (out) =>
        out.int(0).text(scheme).text('CN=admin'),
      )
      assert.equal(claim.error, errors.authFailed)
    }
    for (const [scheme, id] of [
      ['super', ''],
      ['sasl', 'a@b@c'],
      ['x509', 'admin'],
    ] as const) {
      assert.equal(
        call(other, opcodes.create, createWith('/a', [31, scheme, id])).error,
        errors.invalidAcl,
      )
    }
  })
})
