/** What holders and waiters observe in a partition, and which keys they leave behind. */
import assert from 'node:assert/strict'
import { type Held, lock, type QueueEntry } from '@quorate/recipes'
import { type Member, SimulatedCluster } from '../support/cluster.ts'

const sessionMs = 5_000

/** The result of a call, polled while the simulation continues. */
interface Outcome<T> {
  value?: T
  error?: unknown
  isDone: boolean
}

describe('recipes in a partition', function () {
  this.timeout(60_000)
  let cluster: SimulatedCluster
  let first: Member
  let second: Member

  beforeEach(async () => {
    cluster = new SimulatedCluster(7, 3)
    ;[first, second] = cluster.members as [Member, Member, Member]
    for (const member of cluster.members) member.start()
    const isThere = ({ run }: Member) => run?.peer.state.session.isHeld === true
    await cluster.until('the cluster is ready', () => cluster.members.every(isThere))
  })

  afterEach(() => assert.deepEqual(cluster.fatal, []))

  const lockOf = ({ run }: Member) => {
    assert.ok(run !== undefined)
    return lock(run.peer, 'contended')
  }

  /** Calls it in the member's process. */
  function ask<T>({ run }: Member, call: () => Promise<T>): Outcome<T> {
    const outcome: Outcome<T> = { isDone: false }
    run?.process.arrive('stream', () => {
      call().then(
        (value) => Object.assign(outcome, { value, isDone: true }),
        (error) => Object.assign(outcome, { error, isDone: true }),
      )
    })
    return outcome
  }

  async function done<T>(outcome: Outcome<T>, withinMs?: number): Promise<T> {
    await cluster.until('it is done', () => outcome.isDone, withinMs)
    if ('error' in outcome) throw outcome.error
    return outcome.value as T
  }

  async function queue(): Promise<QueueEntry[]> {
    return await done(ask(second, () => lockOf(second).queue()))
  }

  async function heldBy(member: Member): Promise<Held> {
    return await done(ask(member, () => lockOf(member).acquire()))
  }

  it('an isolated peer reports that its session is suspended, and then that it has expired', async () => {
    const reported: string[] = []
    for (const event of ['session:suspend', 'session:resume', 'session:expire'] as const) {
      first.run?.peer.on(event, () => reported.push(event))
    }
    cluster.isolate(first)
    await cluster.until('it is suspended', () => reported.length === 1)
    cluster.rejoin(first)
    await cluster.until('it is resumed', () => reported.length === 2)
    cluster.isolate(first)
    await cluster.until('it has expired', () => reported.length === 4)
    assert.deepEqual(reported, [
      'session:suspend',
      'session:resume',
      'session:suspend',
      'session:expire',
    ])
  })

  it('the signal of a holder aborts before another peer acquires the lock', async () => {
    const held = await heldBy(first)
    const next = ask(second, () => lockOf(second).acquire())
    await cluster.run(200)
    const since = cluster.world.now
    cluster.isolate(first)
    // The signal must abort without a read of `isHeld`.
    await cluster.until('the signal aborts', () => held.signal.aborted)
    assert.ok(cluster.world.now - since > sessionMs / 2, 'a short partition does not abort it')
    assert.equal(next.isDone, false)
    assert.equal((held.signal.reason as { code: string }).code, 'ERR_QUORATE_SESSION_OVER')
    const transferee = await done(next)
    assert.ok(transferee.fencingToken > held.fencingToken)
    cluster.rejoin(first)
    await cluster.run(8_000)
    assert.equal(
      transferee.isHeld,
      true,
      'the old holder does not disturb the new one after reconnecting',
    )
    assert.equal((await queue()).length, 1)
  })

  it('a paused process sees the lock as lost in its first instruction', async () => {
    const held = await heldBy(first)
    const next = ask(second, () => lockOf(second).acquire())
    await cluster.run(200)
    first.run?.process.pause()
    await done(next)
    assert.equal(held.signal.aborted, false, 'none of its code has run')
    assert.equal(held.isHeld, false)
    assert.equal(held.signal.aborted, true)
    first.run?.process.resume()
    await cluster.run(8_000)
    assert.equal((await queue()).length, 1)
  })

  it('an aborted acquire rejects at once, and leaves no key after reconnecting', async () => {
    cluster.isolate(first)
    await cluster.run(100)
    const controller = new AbortController()
    const { signal } = controller
    const acquired = ask(first, () => lockOf(first).acquire({ signal }))
    const tried = ask(first, () => lockOf(first).tryAcquire({ signal }))
    await cluster.run(1_000)
    assert.deepEqual([acquired.isDone, tried.isDone], [false, false])
    const reason = new Error('enough')
    controller.abort(reason)
    await cluster.run(1)
    assert.deepEqual([acquired.error, tried.error], [reason, reason])
    cluster.rejoin(first)
    await cluster.run(8_000)
    assert.deepEqual(await queue(), [])
  })

  it('a waiter that loses its session rejoins the queue and acquires in turn', async () => {
    const held = await heldBy(second)
    const waiting = ask(first, () => lockOf(first).acquire())
    await cluster.run(200)
    const [, before] = await queue()
    cluster.isolate(first)
    await cluster.run(3 * sessionMs)
    assert.equal((await queue()).length, 1, 'its key is gone')
    cluster.rejoin(first)
    await cluster.run(8_000)
    const [, after] = await queue()
    assert.equal(after?.peer?.name, before?.peer?.name)
    assert.notEqual(after?.path, before?.path)
    assert.equal(waiting.isDone, false)
    await done(ask(second, () => held.release()))
    assert.equal((await done(waiting)).isHeld, true)
  })

  it('a release ends the hold at once, and a signal cancels only the wait', async () => {
    const held = await heldBy(first)
    cluster.isolate(first)
    const controller = new AbortController()
    const released = ask(first, () => held.release({ signal: controller.signal }))
    const again = ask(first, () => held.release())
    await cluster.run(500)
    assert.deepEqual([held.isHeld, released.isDone, again.isDone], [false, false, false])
    const reason = new Error('enough')
    controller.abort(reason)
    await cluster.run(1)
    assert.equal(released.error, reason)
    cluster.rejoin(first)
    await done(again)
    assert.deepEqual(await queue(), [])
  })

  it('a release resolves when the session ends, so it does not block shutdown', async () => {
    const held = await heldBy(first)
    cluster.isolate(first)
    await done(ask(first, () => held.release()))
  })
})
