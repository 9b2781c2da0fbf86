/**
 * Bulk traffic on a slow network only takes longer: heartbeats do not queue behind it, and nothing is
 * sent twice. Guards `SendWindow` (kernel) and each of its senders.
 */
import { lanTiming, type Timing, wanTiming } from '@quorate/kernel'
import type { SimulatedPeer } from '../../peer.ts'
import { dispatch } from '../../process-run.ts'
import { padded, type Write } from '../../workload/history.ts'
import type { Scenario } from '../scenario.ts'
import type { Script } from '../script.ts'

const valueBytes = 64 * 1_024
const slowMbit = 10

function writeValues(
  script: Script,
  peer: SimulatedPeer,
  count: number,
  bytes = valueBytes,
): Write[] {
  return Array.from({ length: count }, (_, i) =>
    script.write(peer, (value) => ({
      type: 'set',
      path: `/large/${peer.name}-${i}`,
      value: padded(value, bytes),
    })),
  )
}

function haveAll(script: Script, keys: number, peers = script.peers): () => boolean {
  return () => peers.every((peer) => script.of(peer).state.tree.children('/large')?.length === keys)
}

/** Runs `load`, and checks that it costs no lease or session, and little more than `neededBytes`. */
function checkUndisturbed(script: Script, neededBytes: number, load: () => void): void {
  const leader = script.leader() as SimulatedPeer
  let sentBytes = 0
  let hasLapsed = false
  script.simulation.watch({
    onFrame: (_from, _to, frame) => {
      sentBytes += frame.length
    },
    onStep: () => {
      hasLapsed ||= script.leader() !== leader
    },
  })
  load()
  script.check(!hasLapsed, 'the leader has held its lease throughout')
  script.check(script.marks('session-expired') === 0, 'no session has expired')
  script.check(sentBytes < 1.1 * neededBytes, `${sentBytes} bytes were sent for ${neededBytes}`)
}

/** The time for these bytes at the slow rate, with half as much again for headers and heartbeats. */
function allowedMs(bytes: number, mbit = slowMbit): number {
  return (1.5 * bytes) / (125 * mbit) + 1_000
}

interface Load {
  readonly voters?: number
  readonly learners?: number
  /** The peers that write, by position: the leader, the followers, then the learners. */
  readonly writers: readonly number[]
  readonly valuesEach: number
  readonly bytes?: number
  readonly mbit?: number
  readonly timing?: Timing
}

function bulk(name: string, { voters = 3, learners = 0, ...load }: Load): Scenario {
  return {
    name: `a slow network carries ${name}`,
    run: (begin) => {
      const { bytes = valueBytes, mbit = slowMbit, timing = lanTiming } = load
      const script = begin({ expect: voters, timing })
      const initial = script.startMany(voters, { hasBootstrap: true })
      script.settle(30_000)
      const joined = script.startMany(learners, { hasBootstrap: false })
      const leader = script.settle()
      const others = initial.filter((peer) => peer !== leader)
      script.run(1_000)
      script.simulation.topology.limitBandwidth(mbit)
      const writers = [leader, ...others, ...joined].filter((_, i) => load.writers.includes(i))
      const keys = writers.length * load.valuesEach
      const forwarded = writers.filter((peer) => peer !== leader).length * load.valuesEach
      const neededBytes = (keys * (script.peers.length - 1) + forwarded) * bytes
      checkUndisturbed(script, neededBytes, () => {
        for (const peer of writers) writeValues(script, peer, load.valuesEach, bytes)
        script.until('all have the values', haveAll(script, keys), allowedMs(neededBytes, mbit))
      })
    },
  }
}

export const bulkWrites: Scenario[] = [
  bulk('large writes of the leader', { writers: [0], valuesEach: 12 }),
  bulk('large writes to seven voters', { voters: 7, writers: [0], valuesEach: 5 }),
  bulk('large writes of a follower', { writers: [1], valuesEach: 12 }),
  bulk('large writes of every voter', { writers: [0, 1, 2], valuesEach: 8 }),
  bulk('small writes of eight peers', {
    learners: 5,
    writers: [0, 1, 2, 3, 4, 5, 6, 7],
    valuesEach: 8,
    bytes: 8_192,
  }),
  bulk('large writes to ten learners', { learners: 10, writers: [0], valuesEach: 3 }),
  bulk('values of 1 MiB at 160 Mbit/s', {
    writers: [0, 1, 2],
    valuesEach: 2,
    bytes: 1_048_576,
    mbit: 160,
  }),
  bulk('values of 1 MiB at 30 Mbit/s with wan timing', {
    writers: [0, 1, 2],
    valuesEach: 2,
    bytes: 1_048_576,
    mbit: 30,
    timing: wanTiming,
  }),
  bulk('large writes of three of five voters', { voters: 5, writers: [0, 1, 2], valuesEach: 4 }),
]

function joining(name: string, keepEntries: number): Scenario {
  return {
    name,
    run: (begin) => {
      const script = begin({ keepEntries, keysPerTurn: 384, partBytes: 524_288 })
      const { leader } = script.bootstrap()
      const [keys, bytes, joiners] = [32, 16_384, 10]
      writeValues(script, leader, keys, bytes)
      script.until('the voters have the values', haveAll(script, keys), 1_000)
      // The leader may not rely on the speed that it has measured.
      script.run(1_000)
      script.simulation.topology.limitBandwidth(slowMbit)
      const neededBytes = joiners * keys * bytes
      checkUndisturbed(script, neededBytes, () => {
        for (let i = 0; i < joiners; i++) {
          script.start({ hasBootstrap: false })
          script.run(100)
        }
        script.checkWrite(leader, '/a/1', 350)
        script.until('all have the values', haveAll(script, keys), allowedMs(neededBytes))
      })
    },
  }
}

export const joiners: Scenario[] = [
  joining('a slow network carries snapshots to ten joiners', 4),
  joining('a slow network carries the log to ten joiners', 8_192),
]

/** Starts `count` copies. The result tells whether all have arrived. */
function copyStore(
  script: Script,
  from: SimulatedPeer,
  to: SimulatedPeer,
  count: number,
): () => boolean {
  const offsets = Array.from({ length: count }, () => 0)
  const ask = (copy: number): void => {
    const range = { peer: from.id, copy, offset: offsets[copy] as number }
    dispatch(script.runOf(to), { type: 'ask-copy', id: copy, range })
  }
  let done = 0
  script.simulation.watch({
    onNotice: (_, notice) => {
      if (notice.type !== 'copy-answer' || notice.chunk === undefined) return
      offsets[notice.id] = (offsets[notice.id] as number) + notice.chunk.bytes.length
      if (notice.chunk.isLast) done++
      else script.world.after(0.01, () => ask(notice.id))
    },
  })
  for (const copy of offsets.keys()) ask(copy)
  return () => done === count
}

/** Guards the chunk size in state-copies.ts. */
export const copies: Scenario = {
  name: 'a slow network carries four copies of the store',
  run: (begin) => {
    const script = begin()
    const { leader, others } = script.bootstrap()
    const [keys, bytes] = [6, 120_000]
    writeValues(script, leader, keys, bytes)
    script.until('the voters have the values', haveAll(script, keys), 1_000)
    script.simulation.topology.limitBandwidth(slowMbit)
    const neededBytes = 4 * keys * bytes
    checkUndisturbed(script, neededBytes, () => {
      script.until(
        'all copies arrive',
        copyStore(script, leader, others[0], 4),
        allowedMs(neededBytes),
      )
    })
  },
}

/** A copy has a window of its own, so the documented bandwidth adds half for it. */
export const copyBesideWriters: Scenario = {
  name: 'a slow network carries a copy of the store beside three writers at 15 Mbit/s',
  run: (begin) => {
    const script = begin()
    const { leader, others } = script.bootstrap()
    const [stored, valuesEach, mbit] = [16, 8, 1.5 * slowMbit]
    for (let i = 0; i < stored; i++) {
      const path = `/stored/${i}`
      script.write(leader, (value) => ({ type: 'set', path, value: padded(value, valueBytes) }))
    }
    script.run(1_000)
    script.simulation.topology.limitBandwidth(mbit)
    const keys = script.peers.length * valuesEach
    const neededBytes = (stored + 3 * keys) * valueBytes
    checkUndisturbed(script, neededBytes, () => {
      const isCopied = copyStore(script, script.world.pick([leader, others[1]]), others[0], 1)
      script.run(script.world.between(0, 300))
      for (const peer of script.peers) writeValues(script, peer, valuesEach)
      const isDone = () => isCopied() && haveAll(script, keys)()
      script.until('the copy and the values arrive', isDone, allowedMs(neededBytes, mbit))
    })
  },
}

/** Guards that voters go ahead in turns.ts, and that the slow peer's own window stays small. */
export const oneSlowPeer: Scenario[] = (['follower', 'learner'] as const).map((role) => ({
  name: `a slow network to one ${role} delays no commit`,
  run: (begin) => {
    const script = begin()
    const { leader, others } = script.bootstrap()
    const [learner] = script.startTwoLearners()
    script.run(1_000)
    const slow = role === 'learner' ? learner : others[0]
    script.simulation.topology.limitBandwidth(slowMbit, (_from, to) => to === slow.machine)
    let longestQueueMs = 0
    script.simulation.watch({
      onStep: () => {
        longestQueueMs = Math.max(longestQueueMs, script.simulation.topology.queueMs)
      },
    })
    const keys = 20
    const writes = writeValues(script, leader, keys)
    script.until('all are committed', () => writes.every(({ result }) => result?.ok), 50)
    script.until('all have the values', haveAll(script, keys), allowedMs(keys * valueBytes))
    script.check(longestQueueMs < 250, `heartbeats have queued for ${longestQueueMs} ms`)
  },
}))

/** Guards `askAboutSent` in progress.ts. Without it, an overdue answer makes the leader send the window again. */
export const lateAnswers: Scenario = {
  name: 'a follower whose answers are late is sent no entry twice',
  run: (begin) => {
    const script = begin()
    const { leader, others } = script.bootstrap()
    const [keys, bytes] = [6, 24_576]
    script.simulation.topology.limitBandwidth(1, (_from, to) => to === others[0].machine)
    checkUndisturbed(script, 2 * keys * bytes, () => {
      writeValues(script, leader, keys, bytes)
      script.until('all have the values', haveAll(script, keys), allowedMs(keys * bytes, 1))
    })
    script.check(script.marks('append-resent') > 0, 'an answer was overdue')
  },
}

/**
 * A fixed window of 1 MiB would take 16 round trips for these values. If the round trip grows after the
 * leader has measured it, the leader needs a few more to notice. Guards base-round-trip.ts (kernel).
 */
export const longRoundTrips: Scenario[] = [true, false].map((isKnown) => ({
  name: `a ${isKnown ? 'long' : 'lengthened'} round trip does not keep the windows small`,
  run: (begin) => {
    const script = begin()
    const { leader } = script.bootstrap()
    const { topology } = script.simulation
    const [roundTripMs, keys] = [100, 256]
    topology.weather = { ...topology.weather, delayMs: roundTripMs / 2 }
    if (isKnown) for (let i = 0; i < 4; i++) script.checkWrite(leader)
    const writes = writeValues(script, leader, keys)
    const areDone = () => writes.every(({ result }) => result?.ok)
    script.until('all are committed', areDone, (isKnown ? 17 : 23) * roundTripMs)
  },
}))
