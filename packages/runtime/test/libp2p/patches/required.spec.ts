import assert from 'node:assert/strict'
import type { Connection } from '@libp2p/interface'
import { addGossipsubCleanup, stopAddressTimer } from '../../../src/libp2p/patches/cleanup.ts'
import { watchedOf } from '../../../src/libp2p/patches/tcp-socket.ts'

describe('a private member of libp2p that is gone', () => {
  const { emitWarning } = process
  let warnings: string[] = []

  beforeEach(() => {
    warnings = []
    process.emitWarning = (warning: string | Error) => void warnings.push(String(warning))
  })
  afterEach(() => {
    process.emitWarning = emitWarning
  })

  const watch = (members: object) => () => watchedOf(members as Connection)
  const overTcp = { remoteAddr: '/ip4/127.0.0.1/tcp/1' }
  const uses = {
    "a connection's maConn": watch({}),
    "a connection's socket": watch({ maConn: overTcp }),
    "yamux's ping": watch({ maConn: { ...overTcp, socket: { bytesRead: 0 } }, muxer: {} }),
    "the address manager's timer": () => stopAddressTimer({}),
    "gossipsub's deliveryRecords": () => addGossipsubCleanup({ addEventListener: () => {} }),
  }

  for (const [name, use] of Object.entries(uses)) {
    it(`throws each time and warns once: ${name}`, () => {
      for (let i = 0; i < 2; i++) assert.throws(use, new RegExp(`${name} is missing`))
      assert.equal(warnings.length, 1)
    })
  }

  it('is not expected over QUIC, which has no socket for a connection', () => {
    assert.equal(watch({ maConn: { remoteAddr: '/ip4/127.0.0.1/udp/1/quic-v1' } })(), undefined)
  })
})
