/**
 * The kernel's `Ports` on bound sockets, which a move or a rejoin replaces. All input passes through
 * one guarded function, so a handler's exception never reaches a socket callback.
 */

import { randomBytes } from 'node:crypto'
import {
  type Boot,
  type Clock,
  formatAddress,
  type NetworkInput,
  type PeerId,
  type Ports,
  parseAddress,
  type RejoinRequest,
  type Secrets,
  type Storage,
  type Stored,
  seededRandom,
} from '@quorate/kernel'
import { realClock } from './clock.ts'
import type { Counters } from './counters.ts'
import type { BoundDatagrams } from './datagrams/datagrams.ts'
import type { Discovery } from './discovery/discovery.ts'
import { NetworkSearch } from './discovery/lan/network-search.ts'
import { makeDiscovery } from './discovery/make-discovery.ts'
import { PodList } from './kubernetes/pod-list.ts'
import { LifelinePort } from './lifelines/lifeline-port.ts'
import type { AddressProber } from './links/address-prober.ts'
import type { OutboundStreams } from './links/streams.ts'
import { parseHostName } from './names/dns-name.ts'
import { followLan } from './net/follow-lan.ts'
import { readInterfaces } from './net/system-interfaces.ts'
import type { NetworkSetup } from './network-setup.ts'
import type { PortsOptions } from './options.ts'
import { makeProbes, type Probes } from './probes.ts'
import type { PubsubPort } from './pubsub/pubsub.ts'
import type { HostRegistry } from './replicas/entry-files.ts'
import { registerJoiner } from './replicas/host-registry.ts'
import type { ListPort } from './replicas/list-port.ts'
import type { RuntimePorts } from './runtime-ports.ts'
import { type BoundSockets, bind, Sockets } from './sockets.ts'
import { memoryStorage } from './storage/memory-storage.ts'
import type { Disk } from './storage/open-disk.ts'
import { rejoinWarning } from './storage/storage-error.ts'
import { takeOver } from './takeover.ts'
import { clearTimeout, setTimeout } from './time/real-time.ts'

/** After this time, `close` stops waiting for a stuck socket. */
const closeTimeoutMs = 800

/** How long a peer that rejoins waits for its own old sockets to free the port. */
const rebindMs = 10_000

interface SocketPortsOptions extends NetworkSetup {
  disk: Disk | undefined
  /** Resolves with undefined for a peer in memory. */
  readonly openDisk: (rejoin: RejoinRequest) => Promise<Disk | undefined>
  /** Whether the list of replicas is this host's registry. */
  readonly isListedOnHost: boolean
}

export class SocketPorts implements RuntimePorts {
  id: PeerId
  boot: Boot
  address: string
  readonly isForwarded: boolean
  readonly isOnLan: boolean
  readonly mayBeFound: boolean
  readonly lan: NetworkSearch | undefined
  readonly clock: Clock
  readonly random = seededRandom(randomBytes(4).readUInt32LE())
  readonly prober: AddressProber | undefined
  readonly lifelines: LifelinePort | undefined
  readonly rejoin: Ports['rejoin']
  rejoined: RejoinRequest | undefined
  damage: Error | undefined
  readonly counters: Counters
  readonly pods: PodList | undefined
  readonly probes: Probes
  list: ListPort | undefined
  isKnown = (_address: string): boolean => false
  readonly #setup: SocketPortsOptions
  #sockets: Sockets
  #discovery: Discovery
  #stopFollowing: (() => Promise<void>) | undefined
  #handler: ((input: NetworkInput) => void) | undefined
  #joinerEntry: Promise<HostRegistry | undefined> | undefined
  #rejoining: Promise<void> | undefined
  #closing: Promise<void> | undefined

  constructor(setup: SocketPortsOptions, bound: BoundSockets) {
    const { options, counters, sources, disk } = setup
    const { datagrams, node } = bound
    this.id = node.libp2p.peerId.toString()
    this.address = setup.addressAt(datagrams.port)
    this.isForwarded = setup.isForwarded
    this.isOnLan = options.onLan !== undefined
    this.mayBeFound = sources.lan !== undefined || options.listen.port !== 0
    this.clock = options.clock ?? realClock
    this.boot = bootOf(disk)
    this.counters = counters
    const rejoin: Ports['rejoin'] = (request, done) => {
      this.#rejoining = this.#closing ?? this.#rejoin(request).then(done).catch(done)
    }
    this.rejoin = mayRejoin(options) ? rejoin : undefined
    this.#setup = setup
    this.#sockets = this.#makeSockets(bound)
    const authenticator = () => this.#sockets.authenticator
    this.probes = makeProbes(setup, this, authenticator, (input) => this.#handle(input))
    this.prober = this.probes.prober
    const handle = (input: NetworkInput) => this.#handle(input)
    const { watchedLines: watched, warn } = setup
    this.lifelines = watched && new LifelinePort(options, watched, handle, warn('streams'))
    const { kubernetes } = sources
    this.pods = kubernetes && new PodList(kubernetes, this.address, datagrams)
    this.#discovery = this.#makeDiscovery(options.listen.host)
    this.lan = this.#makeNetworkSearch()
  }

  get storage(): Storage {
    return this.#setup.disk?.storage ?? memoryStorage
  }

  get datagrams(): BoundDatagrams {
    return this.#sockets.datagrams
  }

  vacatePort(): string {
    return this.datagrams.vacate()
  }

  get streams(): OutboundStreams {
    return this.#sockets.streams
  }

  get gossip(): PubsubPort | undefined {
    return this.#sockets.gossip
  }

  /** Available until `open`. The caller has read it by then, and it may be large. */
  get stored(): Stored | undefined {
    return this.#setup.disk?.stored
  }

  open(handle: (input: NetworkInput) => void, isKnown = this.isKnown): void {
    if (this.#closing !== undefined || this.#handler !== undefined) return
    this.isKnown = isKnown
    this.#handler = handle
    const { disk, options, warn } = this.#setup
    if (disk !== undefined) disk.stored = undefined
    this.#sockets.open()
    this.#discovery.open()
    this.list?.start((reading) => {
      this.#discovery.updated('replicas', reading.addresses)
      // These get no authentication probe, so a peer of this name with another secret fails no start.
      const all = reading.registered
      const registered = all && (this.prober ? all : this.probes.otherSecrets.without(all))
      for (const address of registered?.keys() ?? []) this.#handle({ type: 'discovered', address })
      this.#handle({ ...reading, ...(registered && { registered }) })
    })
    this.#setup.advertisedName?.open()
    this.#stopFollowing =
      options.onLan &&
      followLan({
        ...options.onLan,
        host: this.#host,
        clock: realClock,
        table: readInterfaces,
        move: (host) => this.#move(host),
        wanted: () => this.lan?.takeWanted(),
        offline: (forMs) => this.#handle({ type: 'offline', forMs }),
        warn: warn('lan-discovery'),
      })
  }

  registerJoiner(): void {
    if (this.#closing !== undefined) return
    const { options, warn } = this.#setup
    const warning = { warn: warn('discovery') }
    this.#joinerEntry ??= registerJoiner(options.cluster, this.address, warning).catch(
      (cause: Error) => {
        const text = `replicas that listen on loopback cannot see this peer, so a new cluster may not wait for its locks: ${cause.message}`
        warn('discovery')(new Error(text, { cause }))
        return undefined
      },
    )
  }

  rotateSecret(secrets: Secrets): void {
    const { keyring } = this.#setup
    const { encryption } = keyring
    keyring.rotate(secrets)
    if (keyring.encryption !== encryption) this.streams.renew()
    this.#sockets.expel()
  }

  close(): Promise<void> {
    this.#closing ??= this.#close()
    return this.#closing
  }

  async #close(): Promise<void> {
    this.#handler = undefined
    this.lifelines?.reset()
    if (this.#rejoining !== undefined) await this.#rejoining
    if (this.streams.kept !== undefined) await this.streams.kept
    await this.#awaitClose(this.#closeAll())
    await this.list?.close()
    this.pods?.close()
    await (await this.#joinerEntry)?.close()
    await this.#setup.disk?.close()
  }

  async #closeAll(): Promise<void> {
    this.#setup.advertisedName?.close()
    this.probes.authProber.close()
    this.prober?.close()
    const following = [this.#stopFollowing?.(), this.lan?.stop()]
    await Promise.all([...following, this.#discovery.close(), this.#sockets.close()])
  }

  async #awaitClose(closing: Promise<void>): Promise<void> {
    let timer: NodeJS.Timeout | undefined
    const timeout = new Promise<void>((resolve) => {
      timer = setTimeout(resolve, closeTimeoutMs)
    })
    await Promise.race([closing.catch(this.#setup.warn('streams')), timeout])
    clearTimeout(timer)
  }

  /** Replaces the sockets with new ones at `host`. If the bind fails, nothing has changed. */
  async #move(host: string): Promise<void> {
    const [former, formerDiscovery] = [this.#sockets, this.#discovery]
    const sockets = this.#makeSockets(await bind(this.#setup, host, former.privateKey))
    if (this.#closing !== undefined) return await sockets.close()
    this.#sockets = sockets
    this.address = formatAddress(host, sockets.datagrams.port)
    this.#discovery = this.#makeDiscovery(host)
    sockets.gossip?.listen(former.gossip?.isListening === true)
    sockets.open()
    this.#setup.watchedLines?.dropAll()
    // The session and the lease end during this call, so it comes before any socket closes.
    this.#handle({ type: 'moved', address: this.address })
    const closed = this.#awaitClose(former.close())
    // Both announce the same name, so a later goodbye would withdraw the new address.
    await this.#awaitClose(formerDiscovery.close())
    if (this.#closing === undefined) this.#discovery.open()
    await closed
  }

  /** The IP address that a peer on a LAN listens on now. */
  get #host(): string {
    return parseAddress(this.address)?.host ?? this.#setup.options.listen.host
  }

  /** The old sockets close first, because the new ones need the same port. */
  async #rejoin(request: RejoinRequest): Promise<undefined> {
    const setup = this.#setup
    this.#handler = undefined
    this.lifelines?.reset()
    await this.#stopFollowing?.()
    await Promise.all([this.#discovery, this.#sockets].map((one) => this.#awaitClose(one.close())))
    await setup.disk?.close()
    setup.disk = await setup.openDisk(request)
    if (setup.disk === undefined) setup.warn('storage')(rejoinWarning(request.reason))
    const bound = await takeOver(() => bind(setup, this.#host, setup.disk?.privateKey), rebindMs)
    // The old identity's search says nothing about where the new one belongs.
    await this.lan?.stop()
    this.lan?.takeWanted()
    this.id = bound.node.libp2p.peerId.toString()
    this.boot = bootOf(setup.disk)
    this.address = formatAddress(this.#host, bound.datagrams.port)
    this.#sockets = this.#makeSockets(bound)
    this.#discovery = this.#makeDiscovery(this.#host)
    this.rejoined = request
    this.damage = undefined
  }

  #makeNetworkSearch(): NetworkSearch | undefined {
    const { options, sources, parts, keyring, counters } = this.#setup
    if (options.onLan === undefined) return undefined
    return new NetworkSearch({
      ...options.onLan,
      cluster: options.cluster,
      seeds: sources.seeds.filter((seed) => parseHostName(seed) === undefined),
      LanDiscovery: parts.LanDiscovery,
      keyring,
      counters,
      clock: realClock,
      random: this.random,
      address: () => this.address,
      searched: (networks) => this.#handle({ type: 'searched', networks }),
    })
  }

  #makeSockets(bound: BoundSockets): Sockets {
    const sockets: Sockets = new Sockets({
      ...this.#setup,
      ...bound,
      clock: this.clock,
      // The end of an old link must not be taken for the end of the link that has replaced it.
      handle: (input) => (this.#sockets === sockets ? this.#handle(input) : undefined),
    })
    return sockets
  }

  #makeDiscovery(listened: string): Discovery {
    const { options, sources, counters, warn, parts, keyring } = this.#setup
    const { cluster, isAlone } = options
    return makeDiscovery({
      cluster,
      sources,
      counters,
      warn,
      pods: this.pods,
      LanDiscovery: parts.LanDiscovery,
      instance: this.id.slice(-24).toLowerCase(),
      listened,
      address: this.address,
      random: this.random,
      discovered: (address) => {
        this.#handle({ type: 'discovered', address })
        this.probes.authProber.discovered(address)
      },
      lookingUp: (isOver) => this.#handle({ type: 'looking-up', isOver }),
      hasList: options.list !== undefined,
      hasSecret: !keyring.isUserKey,
      isOnLan: this.isOnLan,
      isAlone,
      tcpOnlyPeer: () => {
        const lacksUdp = this.#setup.transport.name === 'tcp' && !this.datagrams.hasHeard
        return lacksUdp ? this.#sockets.authenticator.probedPeerAt : undefined
      },
    })
  }

  #handle(input: NetworkInput): void {
    if (input.type !== 'not-admitted' || this.list === undefined) this.#deliver(input)
    else void this.list.judge(input).then((judged) => this.#deliver(judged))
  }

  #deliver(input: NetworkInput): void {
    try {
      this.#handler?.(input)
    } catch (error) {
      this.#setup.warn('streams')(error instanceof Error ? error : new Error(String(error)))
    }
  }
}

function bootOf(disk: Disk | undefined): Boot {
  return { counter: disk?.boot ?? 1, nonce: randomBytes(16).toString('hex') }
}

/** The other peers' `allow` lists would not have the new id. */
export function mayRejoin({ onLan, allow }: PortsOptions): boolean {
  return onLan !== undefined && allow === undefined
}
