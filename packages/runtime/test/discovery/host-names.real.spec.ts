import assert from 'node:assert/strict'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parseAddress } from '@quorate/kernel'
import { mockDns } from '../support/mock-dns.ts'
import { NameServer } from '../support/name-server.ts'
import { until } from '../support/until.ts'
import { closeAll, record } from '../support/world.ts'

describe('host names in the options of the ports', () => {
  let server: NameServer
  let undo: () => void
  let folder: string

  beforeEach(async () => {
    folder = mkdtempSync(join(tmpdir(), 'quorate-'))
    server = await NameServer.start()
    // Only the system knows the names: `host-N.test` has the address 127.0.0.N.
    undo = mockDns(server, (host) => [`127.0.0.${/\d+/.exec(host)}`])
  })

  afterEach(async () => {
    await closeAll()
    undo()
    server.close()
    rmSync(folder, { recursive: true })
  })

  for (const names of [['host-4.test:1', ' host-5.test:1', ''], 'host-4.test:1, host-5.test:1,']) {
    it(`are all discovered before bootstrapping may start (dns: ${typeof names})`, async () => {
      const file = join(folder, 'peers.txt')
      writeFileSync(file, Buffer.from('\ufeffhost-3.test:1,\r', 'utf16le'))
      const seeds = ' host-2.test:1, 127.0.0.6:1,'.split(',')
      const peer = await record({ discovery: { lan: false, seeds, dns: names, file } })
      await until('all names are discovered', () => peer.of('discovered').length >= 5)
      await until('the lookups are over', () => peer.of('looking-up').at(-1)?.isOver)
      const end = peer.inputs.findLastIndex(({ type }) => type === 'looking-up')
      const before = peer.inputs.slice(0, end).filter((input) => input.type === 'discovered')
      assert.deepEqual(
        [...new Set(before.map(({ address }) => address))].sort(),
        [2, 3, 4, 5, 6].map((n) => `127.0.0.${n}:1`),
      )
    })
  }

  it('are advertised as an IP address', async () => {
    const free = await record()
    const { port = 0 } = parseAddress(free.ports.address) ?? {}
    await free.ports.close()
    const listen = { host: '127.0.0.1', port }
    const { ports } = await record({ listen, advertise: `host-1.test:${port}` })
    assert.deepEqual([ports.address, ports.isForwarded], [`127.0.0.1:${port}`, false])
  })
})
