import assert from 'node:assert/strict'
import { sized } from '@quorate/kernel/test-size'
import { Checkers } from './support/checkers.ts'
import { MiniNetwork, type Node, noFaults } from './support/network.ts'

const { SEEDS, SEED, SHOW } = globalThis.process.env
const seeds = Number(SEEDS ?? sized({ quick: 4, full: 12 }))
const firstSeed = Number(SEED ?? 1)

/** Runs voters and learners under every kind of fault, and then without faults. */
function runWithFaults(seed: number): { net: MiniNetwork; checkers: Checkers } {
  const net = new MiniNetwork(seed)
  net.hasPubsub = seed % 3 !== 0
  const checkers = new Checkers(net)
  const voters = ['a', 'b', 'c', 'd', 'e'].slice(0, seed % 2 === 0 ? 3 : 5)
  for (const id of [...voters, ...(seed % 4 === 0 ? ['v', 'w', 'x', 'y'] : ['x', 'y'])]) net.add(id)
  for (const node of net.peers.values()) node.start()
  const diskMs = [0, net.between([1, 9])] as const
  net.faults = { ...noFaults, diskMs }
  net.bootstrap(voters)
  assert.ok(net.electAny())
  for (const node of net.peers.values()) node.input({ type: 'open-session' })
  net.run(50)
  for (let round = 0; round < 80; round++) {
    disturb(net, voters)
    for (let i = net.random.next() * 12; i > 0; i--) act(net, checkers)
    net.run(net.random.next() * 60)
  }
  settle(net, checkers)
  return { net, checkers }
}

function disturb(net: MiniNetwork, voters: readonly string[]): void {
  const dice = net.random.next()
  const node = pick(net, [...net.peers.values()])
  const down = voters.filter((id) => !net.peer(id).isUp).length
  const clean = { ...net.faults, loss: 0, doubled: 0, reordered: 0 }
  const lossy = { ...net.faults, loss: 0.1, doubled: 0.1, reordered: 0.2 }
  if (dice < 0.06) net.faults = { ...lossy, delayMs: [0.05, 20] }
  else if (dice < 0.14) net.faults = { ...clean, delayMs: [0.05, net.between([1, 16])] }
  else if (dice < 0.2) net.cut(node.id, pick(net, [...net.peers.values()]).id)
  else if (dice < 0.28) net.heal()
  else if (dice < 0.36 && node.isUp && down < voters.length / 2 - 1) node.crash()
  else if (dice < 0.5 && !node.isUp) revive(node)
  else if (dice < 0.55 && node.isUp) node.pause()
  else if (dice < 0.62) for (const paused of net.up) paused.resume()
  else if (dice < 0.75) net.electAny()
  else if (dice < 0.77 && net.leader !== undefined) net.leader.stepDown()
}

function revive(node: Node): void {
  node.start()
  node.input({ type: 'open-session' })
}

function act(net: MiniNetwork, checkers: Checkers): void {
  const node = pick(net, [...net.peers.values()])
  const dice = net.random.next()
  const path = `/k${Math.floor(net.random.next() * 6)}`
  if (dice < 0.3) checkers.submit(node, 'set', path)
  else if (dice < 0.45) checkers.submit(node, 'create', `${path}/deep/${node.id}`)
  else if (dice < 0.6) checkers.submit(node, 'delete', path)
  else if (dice < 0.8) checkers.submit(node, 'create', `/e${path}`, true)
  else checkers.read(node)
}

/** Stops the faults: all peers return, all operations settle, and all states converge. */
function settle(net: MiniNetwork, checkers: Checkers): void {
  net.faults = noFaults
  net.heal()
  for (const node of net.up) if (node.isPaused) node.resume()
  for (const node of net.peers.values()) if (!node.isUp) revive(node)
  net.run(100)
  assert.ok(net.electAny(), 'a connected majority can elect')
  assert.ok(
    net.run(6_000, () => checkers.open === 0),
    `V1: ${checkers.open} operations and reads never end`,
  )
  const hasCaughtUp = () =>
    new Set(net.up.map(({ state }) => state.appliedIndex)).size === 1 &&
    net.up.every(({ state }) => state.session?.status === 'connected')
  assert.ok(net.run(6_000, hasCaughtUp), 'every peer catches up')
  checkers.finish()
}

function pick<T>(net: MiniNetwork, items: readonly T[]): T {
  return items[Math.floor(net.random.next() * items.length)] as T
}

describe('the invariants, under loss, duplication, reordering, partitions, crashes, pauses and elections', function () {
  this.timeout(60_000)
  const total = { ok: 0, refused: 0, notApplied: 0, unknown: 0, reads: 0, resyncs: 0 }
  const marks = new Map<string, number>()

  for (let seed = firstSeed; seed < firstSeed + seeds; seed++) {
    it(`seed ${seed}`, () => {
      const { net, checkers } = runWithFaults(seed)
      for (const key of Object.keys(total) as (keyof typeof total)[]) {
        total[key] += checkers.counts[key]
      }
      for (const [mark, count] of net.marks) marks.set(mark, (marks.get(mark) ?? 0) + count)
    })
  }

  it('the seeds covered the interesting cases', () => {
    if (SHOW) console.log(total, marks)
    assert.ok(total.ok > 100 && total.refused > 10 && total.notApplied > 0 && total.reads > 50)
    const wanted = [
      'conflict-truncated',
      'snapshot-installed',
      'operation-doubled',
      'log-compacted',
      'gossip-taken',
      'gossip-gap',
      'gossip-known',
      'other-term',
    ]
    for (const mark of wanted) assert.ok(marks.has(mark), mark)
  })
})
