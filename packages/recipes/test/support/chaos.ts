/**
 * One seeded run: five peers contend for one resource while they, usually the holder, are paused,
 * suspended, killed and cut off. After every event, the run checks which running peers hold it.
 */
import { leaderElection, lock, type RecipePeer, readWriteLock, semaphore } from '@quorate/recipes'
import { type Member, SimulatedCluster } from './cluster.ts'
import { Contender, type Contest, type Grant, type Holding } from './contender.ts'
import { useWorldTime } from './world-time.ts'

export const recipes = ['lock', 'election', 'read-write', 'semaphore'] as const
export type Recipe = (typeof recipes)[number]

export interface ChaosOptions {
  readonly seed: number
  readonly recipe: Recipe
  /** @default 30000 */
  readonly chaosMs?: number
  /** Wraps the peer that a recipe receives, for sabotage. */
  readonly through?: (peer: RecipePeer) => RecipePeer
}

export interface Report {
  readonly problems: readonly string[]
  readonly grants: number
  readonly faults: Readonly<Record<string, number>>
}

const permits = 2
const maxFaulty = 2
/** Every peer must acquire again within this time after the last fault. */
const recoveryMs = 30_000
/** When checking signals only, a stalled process gets this long to notice after it resumes. */
const signalGraceMs = 100

export async function runChaos(options: ChaosOptions): Promise<Report> {
  return await new Chaos(options).run()
}

class Chaos {
  readonly #cluster: SimulatedCluster
  readonly #options: Required<ChaosOptions>
  readonly #contenders = new Map<Member, Contender>()
  readonly #faulty = new Set<Member>()
  /** When each process was last stalled. */
  readonly #stalledAt = new Map<Contender, number>()
  readonly #problems = new Set<string>()
  readonly #faults: Record<string, number> = {}
  /** Checks only the signals, instead of `isHeld`. */
  readonly #bySignal: boolean
  #lastToken = 0n
  #grants = 0

  constructor({ chaosMs = 30_000, through = (peer) => peer, ...rest }: ChaosOptions) {
    this.#options = { chaosMs, through, ...rest }
    this.#bySignal = rest.seed % 2 === 0
    this.#cluster = new SimulatedCluster(rest.seed, 5)
  }

  async run(): Promise<Report> {
    const cluster = this.#cluster
    using _time = useWorldTime(cluster.world)
    for (const member of cluster.members) this.#start(member)
    const observe = () => this.#observe()
    const isRunning = ({ run }: Member) => run?.peer.state.session.isHeld === true
    await cluster.until('the cluster is ready', () => cluster.members.every(isRunning))
    this.#planFault()
    await cluster.run(this.#options.chaosMs, observe)
    this.#heal()
    await this.#recovers(observe)
    this.#problemsOf(cluster.fatal)
    return { problems: [...this.#problems], grants: this.#grants, faults: this.#faults }
  }

  // The applications

  #start(member: Member): void {
    const run = member.start()
    const draw = () => this.#draw(this.#options.through(run.peer))
    const granted = (grant: Grant) => this.#onGrant(grant)
    const contender = new Contender(this.#cluster, member.name, run, draw, granted)
    this.#contenders.set(member, contender)
    contender.start()
  }

  #draw(peer: RecipePeer): Contest {
    const { world } = this.#cluster
    const { recipe } = this.#options
    if (recipe === 'election') {
      const election = leaderElection(peer, 'job')
      return {
        mode: 'alone',
        acquire: (signal) => election.campaign({ signal }),
        release: (holding) => (holding as Awaited<ReturnType<typeof election.campaign>>).resign(),
      }
    }
    const isReader = recipe === 'read-write' && world.chance(0.7)
    const rw = readWriteLock(peer, 'contended')
    const resource =
      recipe === 'lock'
        ? lock(peer, 'contended')
        : recipe === 'semaphore'
          ? semaphore(peer, 'contended', { permits })
          : isReader
            ? rw.read
            : world.chance(0.5)
              ? rw.write
              : lock(peer, 'contended')
    const tries = world.chance(0.2)
    return {
      mode: isReader ? 'shared' : recipe === 'semaphore' ? 'permit' : 'alone',
      acquire: (signal) => (tries ? resource.tryAcquire({ signal }) : resource.acquire({ signal })),
      release: (holding: Holding & { release?: () => Promise<void> }) =>
        holding.release?.() ?? Promise.resolve(),
    }
  }

  #onGrant({ name, mode, holding }: Grant): void {
    this.#grants++
    const { fencingToken } = holding
    if (mode !== 'alone') return
    if (fencingToken <= this.#lastToken) {
      this.#problems.add(`${name} has token ${fencingToken} after ${this.#lastToken}`)
    }
    this.#lastToken = fencingToken
  }

  // Invariants

  /** `waking` is a member about to run its first instruction after a pause. */
  #observe(waking?: Member): void {
    const held = [...this.#contenders].flatMap(([member, contender]) => {
      const { grant } = contender
      if (grant === undefined) return []
      return this.#believes(contender, grant.holding, member === waking) ? [grant] : []
    })
    const alone = held.filter(({ mode }) => mode === 'alone')
    const isTooMany =
      (alone.length > 0 && held.length > 1) ||
      held.filter(({ mode }) => mode === 'permit').length > permits
    if (!isTooMany) return
    const who = held.map(({ name, mode, holding }) => `${name} (${mode}, ${holding.fencingToken})`)
    this.#problems.add(`held at one time by ${who.join(' and ')}`)
  }

  /** Whether the contender believes that it holds. A process that is not running never does. */
  #believes(contender: Contender, holding: Holding, isWaking: boolean): boolean {
    const { process } = contender.run
    const { now } = this.#cluster.world
    if (!process.isRunning && !(isWaking && process.isAlive && !this.#bySignal)) {
      this.#stalledAt.set(contender, now)
      return false
    }
    if (!this.#bySignal) return holding.isHeld
    const stalledAt = this.#stalledAt.get(contender) ?? Number.NEGATIVE_INFINITY
    return now - stalledAt > signalGraceMs && !holding.signal.aborted
  }

  async #recovers(observe: () => void): Promise<void> {
    const before = new Map([...this.#contenders].map(([member, { grants }]) => [member, grants]))
    const end = this.#cluster.world.now + recoveryMs
    const waits = () =>
      [...this.#contenders].filter(([member, { grants }]) => grants <= (before.get(member) ?? 0))
    while (waits().length > 0 && this.#cluster.world.now < end)
      await this.#cluster.run(100, observe)
    for (const [{ name }] of waits()) this.#problems.add(`${name} did not get it again`)
    for (const contender of this.#contenders.values()) contender.isOver = true
    await this.#cluster.run(recoveryMs, observe)
    for (const { name, run } of this.#cluster.members) {
      const left = run?.peer.state.local.children('/recipes').names ?? []
      if (left.length > 0) this.#problems.add(`${name} has keys left below ${left.join()}`)
    }
  }

  #problemsOf(texts: readonly string[]): void {
    for (const text of texts) this.#problems.add(text)
  }

  // Faults

  #planFault(): void {
    const { world } = this.#cluster
    const endsAt = world.now + this.#options.chaosMs
    const next = () => {
      world.after(-Math.log(1 - world.random.next()) * 1_200, () => {
        if (world.now >= endsAt) return
        this.#fault()
        next()
      })
    }
    next()
  }

  #fault(): void {
    const { world } = this.#cluster
    const member = this.#victim()
    if (member === undefined || this.#faulty.size >= maxFaulty) return
    const kind = world.pick(['pause', 'long-pause', 'suspend', 'crash', 'cut', 'cut-one-way'])
    const lasts = kind === 'long-pause' ? world.between(4_500, 9_000) : world.between(20, 8_000)
    this.#faults[kind] = (this.#faults[kind] ?? 0) + 1
    this.#faulty.add(member)
    this.#begin(kind, member)
    world.after(lasts, () => this.#end(member))
  }

  /** Picks a target, usually a holder. */
  #victim(): Member | undefined {
    const { world, members } = this.#cluster
    const well = members.filter((member) => !this.#faulty.has(member))
    const holders = well.filter((member) => this.#contenders.get(member)?.grant !== undefined)
    return world.pick(holders.length > 0 && world.chance(0.7) ? holders : well)
  }

  #begin(kind: string, member: Member): void {
    const process = member.run?.process
    if (kind === 'crash') {
      member.crash()
      this.#contenders.delete(member)
    } else if (kind === 'suspend') process?.suspend()
    else if (kind === 'cut' || kind === 'cut-one-way') {
      this.#cluster.isolate(member, kind === 'cut-one-way')
    } else process?.pause()
  }

  #end(member: Member): void {
    if (!this.#faulty.delete(member)) return
    if (member.run === undefined) this.#start(member)
    else {
      this.#observe(member)
      member.run.process.resume()
      this.#cluster.rejoin(member)
    }
  }

  #heal(): void {
    for (const member of [...this.#faulty]) this.#end(member)
  }
}
