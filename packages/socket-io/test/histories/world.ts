/** Replicas and emitters on a test cluster, and a record of all that happens to them. */
import { createServer } from 'node:http'
import { Peer } from '@quorate/peer'
import { createTestCluster } from '@quorate/testing'
import { VirtualProcess } from '@quorate/testing/internal'
import { Server } from 'socket.io'
import { createAdapter, createEmitter } from '../../src/index.ts'
import { makeDeterministic } from './determinism.ts'

const { deliver } = VirtualProcess.prototype

export class World {
  /** Each process has `startedAt`, `endedAt`, `isKilled`, `absences`, `got`, `losses` and `warnings`. */
  processes = []
  events = []
  /** What has been done, for a failure's message. */
  log = []
  cluster
  #returns = []
  #cutOff = new Set()
  #restore

  /** The cluster's first peer has no server, and never fails. */
  static async start(seed = 1) {
    const world = new World()
    world.#restore = makeDeterministic(seed)
    const warn = ({ peer, topic }, text) =>
      topic && world.processes.find(({ name }) => name === peer).warnings.push(text)
    const logger = { debug() {}, info() {}, warn, error() {} }
    world.cluster = await createTestCluster({ size: 1, voters: 1, logger })
    world.beganAt = world.cluster.dateNow()
    return world
  }

  get now() {
    return this.cluster.dateNow() - this.beganAt
  }

  /** The processes that can act now. */
  get running() {
    return this.processes.filter((one) => !one.isStopping && !one.isStalled)
  }

  /** Starts a `'replica'` or an `'emitter'`, which finds the others only after `lateMs`. */
  async add(kind, lateMs = 0) {
    // An application need not wait for `ready()`, but `addPeer` does.
    const { ready } = Peer.prototype
    Peer.prototype.ready = async () => {}
    const added = this.cluster.addPeer({ voter: false })
    Peer.prototype.ready = ready
    const peer = this.cluster.peers.at(-1)
    const one = { kind, peer, name: peer.name, startedAt: this.now, endedAt: Infinity, lateMs }
    Object.assign(one, { absences: [], got: [], losses: [], warnings: [], metAt: new Map() })
    this.processes.push(one)
    this.#note(`${kind} starts`, one)
    if (lateMs > 0) this.cut(one, lateMs)
    if (kind === 'replica') this.#serve(one)
    else one.io = createEmitter(peer)
    await added
    return one
  }

  /** Starts replicas, and lets them meet. */
  async replicas(count) {
    const added = []
    while (added.length < count) added.push(await this.add('replica'))
    await this.wait(3_000)
    return added
  }

  emit(sender, ...values) {
    const event = { number: this.events.length, sender, at: this.now }
    this.events.push(event)
    this.#note(`emits ${event.number}`, sender)
    sender.io.serverSideEmit('event', event.number, ...values)
  }

  /** Starts an emitter that emits once and stops. */
  async script(lateMs = 0) {
    const one = await this.add('emitter', lateMs)
    this.emit(one)
    await this.stop(one)
    return one
  }

  /** Begins a stop in good order. */
  async stop(one) {
    this.#note('stops', one)
    one.isStopping = true
    one.stoppingAt = this.now
    await one.io.close?.()
    void one.peer.stop().then(() => (one.endedAt = Math.min(one.endedAt, this.now)))
  }

  /** `isSilent`: its machine goes too, so there is no evidence of the crash. */
  async kill(one, { isSilent = false } = {}) {
    this.#note(isSilent ? 'loses its power' : 'is killed', one)
    if (isSilent) this.#partition(one.peer, true)
    Object.assign(one, { isStopping: true, isKilled: true, isSilent, endedAt: this.now })
    await this.cluster.crash(one.peer)
  }

  stall(one, ms) {
    one.isStalled = true
    this.cluster.pause(one.peer)
    this.#away(one, 'stalls', ms, () => {
      one.isStalled = false
      this.cluster.resume(one.peer)
    })
  }

  cut(one, ms) {
    this.#partition(one.peer, true)
    this.#away(one, 'is cut off', ms, () => one.isKilled || this.#partition(one.peer, false))
  }

  /**
   * Keeps the sender's frames in its kernel, which outlives it. Returns a function that delivers the
   * next `count` of those with an event, and all before them.
   */
  delay({ peer }) {
    const held = new Map()
    const delivered = VirtualProcess.prototype.deliver
    let isHolding = true
    VirtualProcess.prototype.deliver = function (input) {
      if (!isHolding || input.type !== 'frame' || input.from !== peer.id)
        delivered.call(this, input)
      else held.set(this, [...(held.get(this) ?? []), input])
    }
    const hasEvent = ({ bytes }) => Buffer.from(bytes).includes('"event"')
    return (count = Infinity) => {
      isHolding = false
      for (const [process, frames] of held)
        for (let left = count; left > 0 && frames.length > 0;) {
          if (hasEvent(frames[0])) left--
          delivered.call(process, frames.shift())
        }
    }
  }

  /** Lets time pass, in steps that are too short for the cluster to skip its heartbeats. */
  async wait(ms) {
    for (const end = this.now + ms; this.now < end;) {
      const next = Math.min(end, this.now + 30_000, this.#returns[0]?.to ?? end)
      await this.cluster.advance(Math.max(0, next - this.now))
      while (this.#returns[0]?.to <= this.now) this.#returns.shift().end()
    }
  }

  /** Waits until all processes are back, and then for `ms`. */
  async settle(ms) {
    await this.wait(Math.max(0, (this.#returns.at(-1)?.to ?? 0) - this.now) + ms)
  }

  async dispose() {
    VirtualProcess.prototype.deliver = deliver
    await this.cluster.dispose().finally(this.#restore)
  }

  #serve(one) {
    const { peer } = one
    const onLoss = (from) => {
      one.losses.push({ from, at: this.now })
      this.#note(`calls onLoss for ${peer.members.get(from)?.name ?? from.slice(0, 4)}`, one)
    }
    one.io = new Server(createServer(), { adapter: createAdapter(peer, { onLoss }) })
    one.io.on('event', (number) => {
      one.got.push(number)
      one.gotAt = this.now
    })
    for (const change of ['join', 'update'])
      peer.on(`member:${change}`, ({ member }) => {
        if (member.metadata['quorate.io'] && !one.metAt.has(member.id))
          one.metAt.set(member.id, this.now)
      })
  }

  #partition(peer, isCutOff) {
    this.#cutOff[isCutOff ? 'add' : 'delete'](peer)
    if (this.#cutOff.size > 0) this.cluster.partition(...this.#cutOff)
    else this.cluster.heal()
  }

  #away(one, how, ms, end) {
    this.#note(`${how} for ${ms} ms`, one)
    const absence = { from: this.now, to: this.now + ms, end }
    one.absences.push(absence)
    this.#returns = [...this.#returns, absence].sort((a, b) => a.to - b.to)
  }

  #note(what, { name }) {
    this.log.push(`${this.now} ${name} ${what}`)
  }
}
