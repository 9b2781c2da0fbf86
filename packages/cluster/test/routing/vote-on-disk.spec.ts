/** One vote per term, even across restarts: the composed machine on a real disk. */

import assert from 'node:assert/strict'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import {
  decodeElectionMessage,
  type ElectionMessage,
  encodeBootstrapRecord,
  encodeElectionMessage,
} from '@quorate/election'
import { lanTiming, type PeerId, type Ports, type StorageRecord } from '@quorate/kernel'
import { openPorts } from '@quorate/runtime'
import { Cluster } from '../../src/cluster.ts'
import type { ClusterInput } from '../../src/contract/cluster.ts'
import { valueRecord } from '../../src/routing/persistence.ts'
import { encodeSettings } from '../../src/settings/settings.ts'
import { decodeFrame, encodeFrame } from '../../src/wire/frame.ts'
import { portsWith } from '../builder.ts'

const clusterId = '00112233445566778899aabbccddeeff'
const address = '127.0.0.1:7000'
const last = { term: 0, index: 1 }

function openDirectory(directory: string): Promise<Ports> {
  return openPorts({
    cluster: 'x',
    listen: { host: '127.0.0.1', port: 0 },
    discovery: { lan: false, seeds: [] },
    storage: { directory },
  })
}

function written(ports: Ports, records: readonly StorageRecord[]): Promise<void> {
  return new Promise((resolve, reject) => {
    ports.storage.write(records, (error) => (error === undefined ? resolve() : reject(error)))
  })
}

/** One process run of a voter. The storage is real; the test controls the network and the clock. */
class Run {
  readonly #ports: Ports
  readonly #cluster: Cluster
  readonly #sent: { readonly to: PeerId; readonly message: ElectionMessage }[] = []
  #now = 0

  private constructor(ports: Ports) {
    this.#ports = ports
    const clock = { now: () => this.#now }
    const { id, boot, storage, stored } = ports
    const own = { id, boot, address, clock, storage, stored }
    const options = { cluster: 'x', name: 'a', timing: lanTiming, bootstrap: { expect: 3 } }
    this.#cluster = new Cluster(portsWith(own), options)
  }

  static async begin(directory: string): Promise<Run> {
    const run = new Run(await openDirectory(directory))
    await run.input({ type: 'start' })
    await run.input({ type: 'tick' })
    for (const peer of ['b', 'c']) await run.input({ type: 'link-opened', peer, address })
    // A restarted voter protects its forgotten leader for a while.
    run.#now += lanTiming.electionTimeoutMs + 1
    return run
  }

  get term(): number {
    return this.#cluster.election.term
  }

  /** Whether it grants this candidate its vote in this term. */
  async votes(candidate: PeerId, term: number): Promise<boolean> {
    const message = encodeElectionMessage({ type: 'vote-request', term, last })
    const parts = [{ kind: 'election', message }] as const
    const bytes = encodeFrame({ clusterId, bootCounter: 1, parts })
    const before = this.#sent.length
    await this.input({ type: 'frame', from: candidate, bytes })
    return this.#sent.slice(before).some(({ to, message }) => {
      return to === candidate && message.type === 'vote' && message.granted && message.term === term
    })
  }

  /** Delivers an input and processes all its effects, including writes. */
  async input(input: ClusterInput): Promise<void> {
    const inputs = [input]
    for (let next = inputs.shift(); next !== undefined; next = inputs.shift()) {
      for (const effect of this.#cluster.step(next, this.#now)) {
        if (effect.type === 'wake') inputs.push({ type: 'flush' })
        else if (effect.type === 'frame') this.#note(effect.to, effect.bytes)
        else if (effect.type === 'persist') {
          await written(this.#ports, effect.records)
          inputs.push({ type: 'persisted', number: effect.number })
        }
      }
    }
  }

  end(): Promise<void> {
    return this.#ports.close()
  }

  #note(to: PeerId, bytes: Uint8Array): void {
    for (const { kind, message } of decodeFrame(bytes)?.parts ?? []) {
      const decoded = kind === 'election' ? decodeElectionMessage(message) : undefined
      if (decoded !== undefined) this.#sent.push({ to, message: decoded })
    }
  }
}

describe('a voter on disk', function () {
  this.timeout(20_000)
  let root = ''

  beforeEach(() => {
    root = mkdtempSync(join(tmpdir(), 'quorate-vote-'))
  })

  afterEach(() => rmSync(root, { recursive: true, force: true }))

  it('remembers its term and vote, and never grants a second vote', async () => {
    const directory = join(root, 'a')
    const before = await openDirectory(directory)
    const settings = encodeSettings({
      timing: lanTiming,
      algorithm: 'bully',
      voters: 5,
      isDurable: true,
    })
    const proposal = { id: clusterId, voters: [before.id, 'b', 'c'], settings }
    const record = encodeBootstrapRecord({ state: 'installed', proposal, abandoned: [] })
    await written(before, [valueRecord('founding', record)])
    await before.close()

    const first = await Run.begin(directory)
    assert.equal(await first.votes('b', 5), true)
    await first.end()

    const second = await Run.begin(directory)
    assert.equal(second.term, 5)
    assert.equal(await second.votes('c', 5), false, 'it has voted for b')
    assert.equal(await second.votes('b', 5), true, 'it may repeat that vote')
    assert.equal(await second.votes('c', 6), true)
    await second.end()

    const third = await Run.begin(directory)
    assert.equal(third.term, 6)
    assert.equal(await third.votes('b', 6), false)
    await third.end()
  })
})
