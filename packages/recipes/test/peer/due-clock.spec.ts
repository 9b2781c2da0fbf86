/** Delays and schedules on simulated peers whose wall clocks are set wrong. */
import assert from 'node:assert/strict'
import { mock } from 'node:test'
import { type Peer, type RealTime, realTime } from '@quorate/peer'
import type { SimulatedProcess } from '@quorate/simulator/world'
import { queue, scheduler, scheduleStatus } from '../../src/index.ts'
import { dueClockOf } from '../../src/peer/due-clock.ts'
import { type PeerRun, SimulatedCluster } from '../support/cluster.ts'
import { overlaid } from '../support/overridden-peer.ts'
import { useWorldTime } from '../support/world-time.ts'

const dayMs = 86_400_000
const startMs = Date.UTC(2026, 0, 1)
const jumps = { ahead: 2 * dayMs, behind: -2 * dayMs }

describe("due times by the majority's clock", function () {
  this.timeout(60_000)
  let cluster: SimulatedCluster
  let warnings: string[]
  let worldTime: Disposable | undefined

  afterEach(() => {
    worldTime?.[Symbol.dispose]()
    assert.deepEqual(cluster.fatal, [])
  })

  const trueNow = () => startMs + cluster.world.now
  const step = ({ process }: PeerRun, ms: number) => process.clock.stepWall(ms)

  /** Sets the process's clocks right, and gives its jobs the wall clock that it reports. */
  function timeOf({ clock }: SimulatedProcess): RealTime {
    clock.setRate(1)
    clock.stepWall(trueNow() - clock.wall())
    const wall = clock.wall.bind(clock)
    clock.wall = () => Math.floor(wall())
    return { ...realTime, dateNow: clock.wall }
  }

  async function found(size: number, voters = size) {
    cluster = new SimulatedCluster(1, size, voters)
    worldTime = useWorldTime(cluster.world)
    warnings = []
    const warn = ({ peer }: { peer?: string }, text: string) => {
      if (text.includes('wall clock')) warnings.push(`${peer}: ${text}`)
    }
    cluster.logger = { debug() {}, info() {}, warn, error() {} }
    const runs = cluster.members.map((member) => member.start(timeOf))
    const isReady = ({ peer }: PeerRun) =>
      peer.state.session.isHeld && peer.quorum.voters.length === voters
    await cluster.until('the cluster is ready', () => runs.every(isReady))
    return runs as [PeerRun, PeerRun, PeerRun, PeerRun]
  }

  async function done<T>(call: Promise<T>): Promise<T> {
    let isOver = false
    const result = call.finally(() => {
      isOver = true
    })
    await cluster.until('the call ends', () => isOver, 20_000)
    return await result
  }

  /** Returns the true time at which each item was handled. */
  function work({ peer }: PeerRun): Map<string, number> {
    const handled = new Map<string, number>()
    queue(peer, 'q').text.process(({ value }) => void handled.set(value, trueNow()))
    return handled
  }

  const put = ({ peer }: PeerRun, value: string, delayMs: number) =>
    done(queue(peer, 'q').text.put(value, { delayMs }))

  async function assertOnTime(producer: PeerRun, handled: Map<string, number>): Promise<void> {
    const dueAt = trueNow() + 4_000
    const value = `due at ${dueAt}`
    await put(producer, value, 4_000)
    await cluster.until('it is handled', () => handled.has(value))
    const lateMs = (handled.get(value) ?? 0) - dueAt
    assert(lateMs > -50 && lateMs < 500, `${lateMs} ms late`)
  }

  function tick(runs: readonly PeerRun[]) {
    const ticks: { name: string; at: number; lateMs: number }[] = []
    for (const { peer } of runs) {
      scheduler(peer, 'tick', {
        schedule: { every: 500 },
        run: ({ at }) => ticks.push({ name: peer.name, at: +at, lateMs: trueNow() - +at }),
      })
    }
    return ticks
  }

  const isOnTime = ({ lateMs }: { lateMs: number }) => lateMs > -50 && lateMs < 2_000

  for (const [direction, jumpMs] of Object.entries(jumps)) {
    it(`hold for a worker whose clock jumps ${direction} right after a comparison`, async () => {
      const [a, b] = await found(3)
      const handled = work(a)
      await put(b, 'tomorrow', dayMs)
      await assertOnTime(b, handled)
      step(a, jumpMs)
      await assertOnTime(b, handled)
      assert.equal((await done(queue(a.peer, 'q').counts())).delayed, 1)
      assert.equal(handled.has('tomorrow'), false)
      assert.equal(warnings.length, 1)
      assert.match(warnings.join(), new RegExp(`^p1: .* 172800.0 s ${direction}`))
    })

    it(`hold for the first call of a learner whose clock is ${direction}`, async () => {
      const [a, , , learner] = await found(4, 3)
      step(learner, jumpMs)
      await assertOnTime(learner, work(a))
    })

    it(`hold for the backoff of a worker whose clock is ${direction}`, async () => {
      const [a, b] = await found(3)
      step(a, jumpMs)
      await cluster.run(1_000)
      const starts: number[] = []
      const fail = () => starts.push(trueNow()) && assert.fail()
      queue(a.peer, 'q').text.process(fail, { attempts: 2, backoffMs: 2_000 })
      await put(b, 'item', 0)
      await cluster.until('it is repeated', () => starts.length === 2)
      const [first = 0, second = 0] = starts
      assert(second - first > 950 && second - first < 3_000, `after ${second - first} ms`)
    })

    it(`move a schedule off a peer whose clock is ${direction}`, async () => {
      const runs = (await found(3)).slice(0, 3)
      const ticks = tick(runs)
      await cluster.until('it runs', () => ticks.length > 1)
      const wrong = runs.find(({ peer }) => peer.name === ticks.at(-1)?.name) ?? assert.fail()
      const peers = () => scheduleStatus(wrong.peer, 'tick').peers
      const before = ticks.length
      step(wrong, jumpMs)
      await cluster.until('it goes on', () => ticks.length > before + 3)
      assert(ticks.slice(before).every(({ name }) => name !== wrong.peer.name))
      assert.deepEqual([peers(), warnings.length], [3, 1])
      // A jump ahead ends the session, so only a jump back leaves time for a handover.
      if (jumpMs < 0) assert(ticks.every(({ at }, i) => at === (ticks[0]?.at ?? 0) + 500 * i))
      step(wrong, -jumpMs)
      await cluster.until('it still runs', () => ticks.length > before + 6)
      assert.deepEqual(
        ticks.filter((one) => !isOnTime(one)),
        [],
      )
    })
  }

  it('keep a schedule running on time if all of its peers have wrong clocks', async () => {
    const [, , c, d] = await found(4, 3)
    step(c, jumps.behind)
    step(d, 2 * jumps.behind)
    const ticks = tick([c, d])
    await cluster.until('it runs', () => ticks.length > 6)
    assert(ticks.every(isOnTime))
    assert.equal(new Set(ticks.map(({ name }) => name)).size, 1)
  })

  it('hold for a worker whose clock jumps during a partition', async () => {
    const [a, b] = await found(3)
    const handled = work(a)
    await put(b, 'tomorrow', dayMs)
    const member = cluster.members[0] ?? assert.fail()
    cluster.isolate(member)
    step(a, jumps.ahead)
    void queue(a.peer, 'q').text.put('also tomorrow', { delayMs: dayMs })
    dueClockOf(a.peer).now()
    await cluster.run(12_000)
    cluster.rejoin(member)
    await cluster.until('it warns', () => warnings.length === 1, 30_000)
    await assertOnTime(b, handled)
    assert.equal(handled.size, 1)
  })

  for (const isLearnerWrong of [false, true]) {
    const learner = isLearnerWrong ? 'stays wrong' : 'was always right'
    it(`follow voters whose clocks are corrected, on a worker whose clock ${learner}`, async () => {
      const [voter, worker] = await found(2, 1)
      step(voter, jumps.behind)
      if (isLearnerWrong) step(worker, jumps.behind)
      const handled = work(worker)
      await put(voter, 'before', 1_000)
      await cluster.until('the first item runs', () => handled.has('before'), 20_000)
      step(voter, jumps.ahead)
      await put(voter, 'after', 1_000)
      await cluster.until('the second item runs', () => handled.has('after'), 70_000)
    })
  }

  it("run a waiting schedule once the voters' clocks are corrected", async () => {
    const [voter, learner] = await found(2, 1)
    step(voter, jumps.behind)
    let runs = 0
    const schedule = new Date(trueNow() + 65_000)
    scheduler(learner.peer, 'report', { schedule, run: () => void runs++ })
    await cluster.run(2_000)
    step(voter, jumps.ahead)
    await cluster.until('the occurrence runs', () => runs === 1, 70_000)
  })

  it('end a delayed put without a quorum when its peer stops', async () => {
    const [a] = await found(3)
    for (const member of cluster.members.slice(1)) member.crash()
    const outcome = queue(a.peer, 'q')
      .text.put('late', { delayMs: 1_000 })
      .catch((error) => error)
    const since = cluster.world.now
    await cluster.until('the put has waited', () => cluster.world.now > since + 8_000, 20_000)
    void a.peer.stop()
    assert.ok((await done(outcome)) instanceof Error)
  })

  it('do not wait for a voter that has just died', async () => {
    const runs = await found(3)
    const [victim, producer] = runs.filter(({ peer }) => !peer.isLeader) as [PeerRun, PeerRun]
    cluster.isolate(cluster.members[runs.indexOf(victim)] ?? assert.fail())
    const startedAt = trueNow()
    await put(producer, 'later', dayMs)
    assert(trueNow() - startedAt < 200)
  })

  it('come with a warning if a voter restarts with a wrong clock while another is down', async () => {
    await found(3)
    const [wrong, , down] = cluster.members
    down?.crash()
    wrong?.crash()
    const restarted = wrong?.start(timeOf) ?? assert.fail()
    step(restarted, jumps.ahead)
    await put(restarted, 'tomorrow', dayMs)
    assert.match(warnings.join(), /^p1: .* p2 has 2026-01-01T.* p1 has 2026-01-03T/)
  })

  it('ignore a jump of one of two voters', async () => {
    const [a, b] = await found(2)
    const handled = work(a)
    await put(b, 'tomorrow', dayMs)
    await cluster.run(100)
    step(a, jumps.ahead)
    await assertOnTime(b, handled)
    assert.equal(handled.has('tomorrow'), false)
  })

  for (const size of [1, 2, 3]) {
    it(`follow a jump of all ${size} voters, without a warning`, async () => {
      const runs = await found(size)
      const handled = work(runs[0])
      await put(runs[0], 'tomorrow', dayMs)
      for (const run of runs) step(run, jumps.ahead)
      await put(runs[0], 'a wake-up', 1)
      await cluster.until('it is handled', () => handled.has('tomorrow'))
      assert.deepEqual(warnings, [])
    })
  }

  it('cause at most one comparison a minute for a worker or a scheduler that waits for tomorrow', async () => {
    const [a] = await found(1)
    work(a)
    scheduler(a.peer, 'daily', { schedule: '@daily', run() {} })
    await put(a, 'tomorrow', dayMs)
    await cluster.run(1_000)
    const clock = dueClockOf(a.peer)
    const spies = [mock.method(clock, 'settle'), mock.method(clock, 'confirm')]
    await cluster.run(125_000)
    const results = spies.flatMap((spy) => spy.mock.calls.map(({ result }) => result))
    const comparisons = new Set(results.filter((result) => result !== undefined))
    assert.ok(comparisons.size >= 2 && comparisons.size <= 4, `${comparisons.size} comparisons`)
  })

  it('use the time as it is for a peer with its own time', async () => {
    const [a] = await found(3)
    step(a, jumps.behind)
    const { jobs } = a.peer
    const nowWith = async (over: object) => {
      const clock = dueClockOf(overlaid<Peer>(a.peer, over))
      await done(Promise.resolve(clock.confirm()))
      return clock.now()
    }
    assert(Math.abs((await nowWith({})) - trueNow()) < 50)
    const time = { ...realTime, dateNow: () => 5 }
    assert.equal(await nowWith({ jobs: overlaid(jobs, { time }) }), 5)
  })
})
