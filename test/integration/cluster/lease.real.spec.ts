/**
 * Tests the lease on real processes. The leader checks `isLeader` in a loop that never yields, so
 * it receives nothing and only the clocks decide, while the others elect the next leader.
 */
import assert from 'node:assert/strict'
import { type ChildProcess, fork } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { trackProcess } from '@quorate/test-support/leftovers'
import { uniqueCluster } from '@quorate/test-support/peers'
import { startLimitMs } from '@quorate/test-support/processes/peer-process'
import { until } from '@quorate/test-support/until'
import type { PeerOptions } from 'quorate'
import type { Answers, Order, Reported } from './lease-program.ts'

const program = new URL('lease-program.ts', import.meta.url)

describe('the lease of a process that polls isLeader without yielding', function () {
  this.timeout(60_000)
  let peers: Asking[] = []
  let directory = ''

  beforeEach(async () => {
    directory = mkdtempSync(join(tmpdir(), 'quorate-lease-'))
    const options = { cluster: uniqueCluster('lease'), bootstrap: { expect: 3 } }
    peers = [1, 2, 3].map((number) => new Asking({ ...options, name: `p${number}` }))
    await until('all are ready', () => peers.every(({ id }) => id !== ''), startLimitMs)
  })

  afterEach(async () => {
    await Promise.all(peers.map((peer) => peer.kill()))
    rmSync(directory, { recursive: true, force: true })
  })

  it('ends on time and before another peer leads, while the process is busy', async () => {
    for (const peer of peers) peer.order({ stops: false, directory })
    const next = await until('another one leads', () => peers.find(({ leadsAt }) => leadsAt))
    const answers = await until('the loop ends', () => peers.find((peer) => peer.answers)?.answers)
    isOver(answers, next.leadsAt)
    await settled(peers)
  })

  it('has ended at the first instruction after a SIGSTOP during which another peer was elected', async () => {
    for (const peer of peers) peer.order({ stops: true, directory })
    const next = await until('another one leads', () => peers.find(({ leadsAt }) => leadsAt))
    const answers = await until('the loop ends', () => {
      // Repeatedly: a process that is short of CPU time may reach its SIGSTOP only now.
      for (const peer of peers) peer.signal('SIGCONT')
      return peers.find((peer) => peer.answers)?.answers
    })
    isOver(answers, next.leadsAt)
    assert.ok(answers.first.at > next.leadsAt, 'it was stopped until another one led')
    assert.equal(answers.first.answer, false, 'the first answer after the stop')
    await settled(peers)
  })
})

/**
 * Asserts that it no longer leads, and that no `true` came after its lease ended or the next leader
 * began.
 */
function isOver(answers: Answers, nextLeadsAt: number): void {
  const { leaseUntil, lastTrueAt, last, heldBeyond } = answers
  assert.ok(lastTrueAt < leaseUntil, `true ${lastTrueAt - leaseUntil} ms after its lease`)
  assert.ok(lastTrueAt < nextLeadsAt, `true ${lastTrueAt - nextLeadsAt} ms after another one led`)
  assert.equal(last, false, 'the answer after another one led')
  assert.equal(heldBeyond, 0, 'the Leadership object has also ended')
}

/** Waits until all peers agree on one leader. */
async function settled(peers: readonly Asking[]): Promise<void> {
  await until('all name one leader', () => {
    const { id, term } = peers[0]?.leader ?? { id: undefined, term: 0 }
    return id !== undefined && peers.every(({ leader }) => leader.id === id && leader.term === term)
  })
}

/** A peer in a process that runs `lease-program.ts`. */
class Asking {
  id = ''
  leader: { readonly id: string | undefined; readonly term: number } = { id: undefined, term: 0 }
  answers: Answers | undefined
  /** When it first saw itself lead in a later term than the polling peer. */
  leadsAt = 0
  readonly #child: ChildProcess

  constructor(options: PeerOptions) {
    this.#child = fork(program, [JSON.stringify(options)], {
      stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
    })
    trackProcess(this.#child)
    this.#child.on('message', (reported: Reported) => {
      if (reported.type === 'ready') this.id = reported.id
      else if (reported.type === 'leader') this.leader = reported
      else if (reported.type === 'answers') this.answers = reported.answers
      else this.leadsAt = reported.at
    })
  }

  order(order: Order): void {
    this.#child.send(order)
  }

  signal(signal: NodeJS.Signals): void {
    this.#child.kill(signal)
  }

  async kill(): Promise<void> {
    if (this.#child.exitCode !== null || this.#child.signalCode !== null) return
    this.signal('SIGKILL')
    await once(this.#child, 'exit')
  }
}
