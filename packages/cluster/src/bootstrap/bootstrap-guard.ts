/**
 * Keeps a peer from bootstrapping a cluster while a member of an existing one may be stalled at an
 * address that it knows. Silence proves nothing: the kernel of a stalled process still accepts
 * connections. So the guard has every address without a live member probed, and an address blocks
 * bootstrapping until the probe shows that no peer of this cluster listens there, or until the
 * membership record of that peer arrives and tells whether it has a cluster.
 */
import type { Address, Instant, NetworkInput, PeerId, Timing } from '@quorate/kernel'
import { type Member, type MembershipInput, reportedMembers } from '@quorate/membership'
import { decodeTags } from '../wire/tags.ts'

/** Each probe holds a socket. */
const maxProbes = 256

/** Discovery and gossip can name any number of addresses. */
const maxAddresses = 4_096

/** A process may start at an address at any time, so a finished probe is repeated. */
const repeatIntervals = 5

/** An address that does not block is forgotten when nothing has named it for this long. */
const forgetTimeouts = 12

export type ProbeEffect =
  | { readonly type: 'probe'; readonly address: Address; readonly connectTimeoutMs: number }
  | { readonly type: 'end-probe'; readonly address: Address }

type Probed = Extract<NetworkInput, { type: 'probed' }>

export interface BootstrapGuardOptions {
  readonly address: Address
  readonly cluster: string
  readonly timing: Pick<Timing, 'probeIntervalMs' | 'probeTimeoutMs' | 'sessionTimeoutMs'>
}

interface Entry {
  /** When discovery or gossip last named the address. */
  namedAt: Instant
  /** The latest result. It stays in force while the next probe runs. */
  result: Probed['result'] | undefined
  /** The peer that last completed a handshake there. It may advertise another address. */
  peer: PeerId | undefined
  probeAt: Instant | undefined
  isProbing: boolean
}

export class BootstrapGuard {
  readonly #options: BootstrapGuardOptions
  readonly #entries = new Map<Address, Entry>()
  #isBlocking = false
  #unanswered: readonly Address[] = []
  #deadline: Instant | undefined

  constructor(options: BootstrapGuardOptions) {
    this.#options = options
  }

  /** Whether an address is unanswered or has no probe result yet, as of the last `update`. */
  get isBlocking(): boolean {
    return this.#isBlocking
  }

  /** The addresses that accept connections but have not answered, as of the last `update`. */
  get unanswered(): readonly Address[] {
    return this.#unanswered
  }

  /** When to call `update` again. */
  get deadline(): Instant | undefined {
    return this.#deadline
  }

  /** Notes an address. Returns true if it is new, in which case `update` is due. */
  add(address: Address, now: Instant): boolean {
    const known = this.#entries.get(address)
    if (known !== undefined) known.namedAt = now
    if (known !== undefined || address === this.#options.address || !this.#makeSpace()) return false
    const unprobed = { result: undefined, peer: undefined, probeAt: undefined, isProbing: false }
    this.#entries.set(address, { namedAt: now, ...unprobed })
    return true
  }

  /**
   * Notes the addresses of the cluster members that a membership message reports. A stalled member
   * never enters the member list of a new peer, because it does not answer. Returns as `add` does.
   */
  addReported(
    message: Extract<MembershipInput, { type: 'datagram' | 'stream' }>,
    now: Instant,
  ): boolean {
    let hasNew = false
    for (const { address, status, tags } of reportedMembers(this.#options.cluster, message)) {
      const isInCluster = status !== 'left' && decodeTags(tags).clusterId !== undefined
      if (isInCluster && this.add(address, now)) hasNew = true
    }
    return hasNew
  }

  /** Takes the result of a probe; `update` is due afterwards. */
  onProbed(probed: Probed, now: Instant): void {
    const entry = this.#entries.get(probed.address)
    if (entry?.isProbing !== true) return
    entry.result = probed.result
    if (probed.result === 'silent') return
    const { probeIntervalMs, sessionTimeoutMs } = this.#options.timing
    // Another service logs each probe, and rarely gives up its port.
    const pauseMs =
      probed.result === 'foreign' ? sessionTimeoutMs : repeatIntervals * probeIntervalMs
    entry.peer = probed.result === 'peer' ? probed.id : undefined
    entry.isProbing = false
    entry.probeAt = now + pauseMs
  }

  /** Decides which addresses block, and returns the probes to start and to end. */
  update(members: readonly Member[], now: Instant): ProbeEffect[] {
    for (const { address, status } of members) if (status !== 'left') this.add(address, now)
    const alive = members.filter(({ status }) => status === 'alive')
    const aliveAt = new Set(alive.map(({ address }) => address))
    const aliveIds = new Set(alive.map(({ id }) => id))
    const { probeTimeoutMs, sessionTimeoutMs } = this.#options.timing
    const effects: ProbeEffect[] = []
    const open: [Address, Entry][] = []
    for (const [address, entry] of this.#entries) {
      const hasAnswered =
        aliveAt.has(address) || (entry.peer !== undefined && aliveIds.has(entry.peer))
      const isForgotten = isClear(entry) && now - entry.namedAt > forgetTimeouts * sessionTimeoutMs
      if (isForgotten) this.#entries.delete(address)
      if (hasAnswered || isForgotten) {
        effects.push(...reset(address, entry))
        continue
      }
      // A healthy peer answers membership first, so an ordinary start needs no probe.
      entry.probeAt ??= now + probeTimeoutMs
      open.push([address, entry])
    }
    const blocking = open.filter(([, entry]) => !isClear(entry))
    this.#isBlocking = blocking.length > 0
    this.#unanswered = blocking.filter(([, { result }]) => result !== undefined).map(([at]) => at)
    return [...effects, ...this.#startProbes(open, now)]
  }

  /** Ends all probes because this peer joins a cluster. The addresses stay, in case that one is lost. */
  suspend(): ProbeEffect[] {
    this.#isBlocking = false
    this.#unanswered = []
    this.#deadline = undefined
    return [...this.#entries].flatMap(([address, entry]) => reset(address, entry))
  }

  /** Starts the probes that are due, longest due first, so that repeats cannot starve a long list. */
  #startProbes(open: readonly [Address, Entry][], now: Instant): ProbeEffect[] {
    const dueAt = ([, { probeAt }]: readonly [Address, Entry]) => probeAt ?? now
    const waiting = open.filter(([, { isProbing }]) => !isProbing)
    waiting.sort((a, b) => dueAt(a) - dueAt(b))
    const free = maxProbes - (open.length - waiting.length)
    // A full accept backlog drops connection attempts, just as an unreachable host does.
    const connectTimeoutMs = this.#options.timing.sessionTimeoutMs
    const effects: ProbeEffect[] = []
    this.#deadline = undefined
    for (const next of waiting.slice(0, free)) {
      if (dueAt(next) > now) {
        this.#deadline = dueAt(next)
        break
      }
      const [address, entry] = next
      entry.isProbing = true
      effects.push({ type: 'probe', address, connectTimeoutMs })
    }
    return effects
  }

  #makeSpace(): boolean {
    if (this.#entries.size < maxAddresses) return true
    for (const [address, entry] of this.#entries) {
      if (isClear(entry) && !entry.isProbing) return this.#entries.delete(address)
    }
    return false
  }
}

function isClear({ result }: Entry): boolean {
  return result === 'absent' || result === 'foreign'
}

/** Discards the result, so that the address blocks again if its member stops answering. */
function reset(address: Address, entry: Entry): ProbeEffect[] {
  const { isProbing } = entry
  entry.result = undefined
  entry.probeAt = undefined
  entry.isProbing = false
  return isProbing ? [{ type: 'end-probe', address }] : []
}
