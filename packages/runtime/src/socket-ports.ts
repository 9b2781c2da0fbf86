/**
 * Binds the datagram and stream ports, creates an identity, and assembles this package into the
 * kernel's `Ports`. All input passes through one guarded function, so a handler's exception never
 * reaches a socket callback.
 */

import { randomBytes } from 'node:crypto'
import type { PrivateKey } from '@libp2p/interface'
import {
  type Boot,
  type Clock,
  formatAddress,
  type NetworkInput,
  type PeerId,
  type Ports,
  parseAddress,
  type Secrets,
  type Storage,
  type Stored,
  seededRandom,
} from '@quorate/kernel'
import { AuthProber } from './auth/auth-probe.ts'
import { Authenticator } from './auth/authenticator.ts'
import { MessageCipher } from './auth/encryption.ts'
import { Keyring, noSecretError } from './auth/keyring.ts'
import { PendingConnections } from './auth/pending-connections.ts'
import { realClock } from './clock.ts'
import { type Counters, zeroCounters } from './counters.ts'
import { type BoundDatagrams, bindDatagrams, mismatchText } from './datagrams/datagrams.ts'
import type { Discovery } from './discovery/discovery.ts'
import { parseHostName } from './discovery/dns-name.ts'
import { makeDiscovery } from './discovery/make-discovery.ts'
import { type DiscoverySources, resolveSources } from './discovery/options.ts'
import { PodList } from './kubernetes/pod-list.ts'
import { type Dialled, type Enter, type Node, startNode } from './libp2p/node.ts'
import { quicTransport } from './libp2p/quic-transport.ts'
import { tcpTransport } from './libp2p/tcp-transport.ts'
import { streamsAt, type Transport } from './libp2p/transport.ts'
import { AddressProber } from './links/address-prober.ts'
import { InboundStreams } from './links/inbound.ts'
import { OutboundStreams } from './links/streams.ts'
import { nameResolvers } from './names/name-resolver.ts'
import { AdvertisedName } from './net/advertised-name.ts'
import { bindError, isInUse } from './net/bind-error.ts'
import { frameProtocol } from './net/cluster-tag.ts'
import type { InterfaceTable } from './net/interfaces.ts'
import { isNear } from './net/near.ts'
import { ambiguousHosts, ownHost } from './net/own-host.ts'
import { isOwnHost, readInterfaces } from './net/system-interfaces.ts'
import { loadOptionalParts, type OptionalParts } from './optional-parts.ts'
import type { PortsOptions, RuntimeWarning } from './options.ts'
import type { GossipPort } from './pubsub/pubsub.ts'
import { ForeignPeers } from './replicas/foreign-peers.ts'
import { type HostRegistry, registerJoiner } from './replicas/host-registry.ts'
import { ListPort, listKind } from './replicas/list-port.ts'
import { listedHosts } from './replicas/listed-hosts.ts'
import { memoryStorage } from './storage/memory-storage.ts'
import type { Disk } from './storage/open-disk.ts'
import { takeOver, takeoverMs } from './takeover.ts'
import { clearTimeout, setTimeout } from './time/real-time.ts'
import { ThrottledWarnings } from './warnings.ts'

/** The ports, plus the runtime's counters and secret rotation. */
export interface RuntimePorts extends Ports {
  readonly counters: Readonly<Counters>
  /**
   * Sets the secret to encrypt with, and optionally another one to accept. Links are reopened when
   * the first secret changes. Inbound and outbound links that used a removed secret are closed.
   *
   * @throws QuorateError ERR_QUORATE_OPTION; nothing has changed then.
   */
  readonly rotateSecret: (secrets: Secrets) => void
}

/** A free datagram port may have its stream port taken, so port 0 can need several attempts. */
const portAttempts = 20

/** After this time, `close` stops waiting for a stuck socket. */
const closeTimeoutMs = 800

/** Does the work of `openPorts`, with options that it has checked. */
export async function openSocketPorts(checked: PortsOptions): Promise<RuntimePorts> {
  const counters = zeroCounters()
  const warn = (source: RuntimeWarning['source']) => (error: Error) => {
    counters.warnings++
    try {
      checked.warn?.({ source, error })
    } catch {
      // An exception in the warning listener must not affect the network.
    }
  }
  const advertisedName = advertisedNameOf(checked, warn('discovery'))
  const resolved = { ...checked, advertise: (await advertisedName?.resolve()) ?? checked.advertise }
  const interfaces = readInterfaces()
  const { cluster, secret } = resolved
  const transport = resolved.transport === 'quic' ? await quicTransport() : tcpTransport
  const showsCrash = transport.showsCrash && resolved.crashEvidence !== false
  const sources = resolveSources(resolved, interfaces)
  const parts = await loadOptionalParts(resolved, sources)
  const setup: NetworkSetup = {
    parts,
    options: resolved,
    transport: { ...transport, showsCrash },
    sources,
    advertisedName,
    addressAt: await addressAt(resolved, interfaces, sources),
    isForwarded: isForwarded(resolved, interfaces),
    counters,
    warn,
    keyring: secret === undefined ? undefined : new Keyring(cluster, secret),
    notices: new ThrottledWarnings(realClock.now, warn('admission')),
    pendingConnections: new PendingConnections(counters),
  }
  const list = resolved.list && {
    ...resolved.list,
    kind: listKind(resolved.listen.host, setup.sources),
  }
  const { storage } = resolved
  const waitMs = takeoverMs(process.env)
  const diskOptions = storage && { ...storage, cluster, warn: warn('storage') }
  const { openDisk } = parts
  const disk = diskOptions && openDisk && (await takeOver(() => openDisk(diskOptions), waitMs))
  if (disk?.cut !== undefined) warn('storage')(new Error(disk.cut))
  let ports: SocketPorts | undefined
  try {
    const bound = await takeOver(() => bind(setup, disk?.privateKey), waitMs)
    ports = new SocketPorts({ ...setup, disk, ...bound, isListedOnHost: list?.kind === 'host' })
    await ports.pods?.check()
    const listed = {
      pods: ports.pods,
      cluster,
      address: ports.address,
      sources: setup.sources,
      foreignPeers: ports.foreignPeers,
      warn: warn('discovery'),
    }
    ports.list = list && (await ListPort.open({ ...list, ...listed }))
    return ports
  } catch (error) {
    await (ports ?? disk)?.close()
    throw error
  }
}

/** What is known before any socket is bound. */
interface NetworkSetup {
  readonly parts: OptionalParts
  readonly options: PortsOptions
  readonly transport: Transport
  readonly sources: DiscoverySources
  readonly advertisedName: AdvertisedName | undefined
  /** Where other peers reach this one, given the port that it has bound. */
  readonly addressAt: (port: number) => string
  readonly isForwarded: boolean
  readonly counters: Counters
  readonly warn: (source: RuntimeWarning['source']) => (error: Error) => void
  readonly keyring: Keyring | undefined
  readonly notices: ThrottledWarnings
  readonly pendingConnections: PendingConnections
}

interface BoundSockets {
  readonly datagrams: BoundDatagrams
  readonly node: Node
}

interface SocketPortsOptions extends NetworkSetup, BoundSockets {
  readonly disk: Disk | undefined
  /** Whether the list of replicas is this host's registry. */
  readonly isListedOnHost: boolean
}

class SocketPorts implements RuntimePorts {
  readonly id: PeerId
  readonly boot: Boot
  readonly address: string
  readonly isForwarded: boolean
  readonly isOnLan: boolean
  readonly clock: Clock
  readonly random = seededRandom(randomBytes(4).readUInt32LE())
  readonly datagrams: BoundDatagrams
  readonly streams: OutboundStreams
  readonly prober: AddressProber | undefined
  readonly gossip: GossipPort | undefined
  readonly storage: Storage
  readonly counters: Counters
  readonly pods: PodList | undefined
  readonly foreignPeers: ForeignPeers | undefined
  list: ListPort | undefined
  readonly #setup: SocketPortsOptions
  readonly #protocol: string
  readonly #inbound: InboundStreams
  readonly #authProber: AuthProber
  readonly #discovery: Discovery
  #handler: ((input: NetworkInput) => void) | undefined
  #joinerEntry: Promise<HostRegistry | undefined> | undefined
  #closing: Promise<void> | undefined

  constructor(setup: SocketPortsOptions) {
    const { options, transport, counters, datagrams, node, disk } = setup
    const { cluster, listen, trustedSubnets, isAlone } = options
    this.id = node.libp2p.peerId.toString()
    this.address = setup.addressAt(datagrams.port)
    this.isForwarded = setup.isForwarded
    this.isOnLan = options.onLan !== undefined
    this.clock = options.clock ?? realClock
    this.boot = { counter: disk?.boot ?? 1, nonce: randomBytes(16).toString('hex') }
    this.datagrams = datagrams
    this.counters = counters
    this.storage = disk?.storage ?? memoryStorage
    this.#setup = setup
    this.#protocol = frameProtocol(cluster)
    const handle = (input: NetworkInput) => this.#handle(input)
    const { id: self, clock } = this
    const { keyring, pendingConnections, notices, sources, warn } = setup
    const { dial } = node
    const protocol = this.#protocol
    const allow = options.allow && new Set([self, ...options.allow])
    const onAdmitted = (peer: PeerId) => this.foreignPeers?.onAdmitted(peer)
    const authenticator = new Authenticator({
      cluster,
      keyring,
      self,
      allow,
      protocol,
      transport,
      dial,
      pendingConnections,
      counters,
      notices,
      handle,
      onAdmitted,
    })
    const onFrame = (from: PeerId, bytes: Uint8Array) => handle({ type: 'frame', from, bytes })
    this.#inbound = new InboundStreams({ authenticator, pendingConnections, counters, onFrame })
    this.gossip = this.#makeGossip(setup)
    const { gossip } = this
    this.streams = new OutboundStreams({
      protocol,
      dial,
      counters,
      transport,
      trustedSubnets,
      authenticator,
      clock,
      handle,
      gossip,
    })
    const identify = (address: string) => authenticator.identify(address)
    const trustsRefusals = (address: string) =>
      options.list !== undefined && transport.showsCrash && isNear(address, trustedSubnets)
    const probing = { clock, identify, handle, trustsRefusals }
    this.prober = transport.name === 'tcp' ? new AddressProber(probing) : undefined
    this.foreignPeers = setup.isListedOnHost ? this.#makeForeignPeers(authenticator) : undefined
    this.#authProber = new AuthProber({
      clock,
      isHeard: (address) => address === this.address || datagrams.isHeard(address),
      hasHeard: () => datagrams.hasHeard,
      probe: (address) => this.#probeSecret(authenticator, address),
    })
    const { kubernetes } = sources
    this.pods = kubernetes && new PodList(kubernetes, this.address, datagrams)
    this.#discovery = makeDiscovery({
      cluster,
      sources,
      counters,
      warn,
      pods: this.pods,
      LanDiscovery: setup.parts.LanDiscovery,
      instance: this.id.slice(-24).toLowerCase(),
      listened: listen.host,
      address: this.address,
      random: this.random,
      discovered: (address) => {
        handle({ type: 'discovered', address })
        this.#authProber.discovered(address)
      },
      lookingUp: (isOver) => handle({ type: 'looking-up', isOver }),
      hasList: options.list !== undefined,
      hasSecret: keyring !== undefined,
      isAlone,
    })
  }

  /** Available until `open`. The caller has read it by then, and it may be large. */
  get stored(): Stored | undefined {
    return this.#setup.disk?.stored
  }

  open(handle: (input: NetworkInput) => void): void {
    if (this.#closing !== undefined || this.#handler !== undefined) return
    this.#handler = handle
    const { disk, node, warn } = this.#setup
    if (disk !== undefined) disk.stored = undefined
    this.datagrams.open((input) => this.#handle(input))
    this.#inbound.open(node.libp2p, this.#protocol).catch(warn('streams'))
    this.gossip?.open().catch(warn('gossip'))
    this.#discovery.open()
    this.list?.start((reading) => {
      this.#discovery.updated('replicas', reading.addresses)
      this.#handle(reading)
    })
    this.#setup.advertisedName?.open()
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
    if (keyring === undefined) throw noSecretError()
    const { encryption } = keyring
    keyring.rotate(secrets)
    this.foreignPeers?.onRotated()
    if (keyring.encryption !== encryption) this.streams.renew()
    this.streams.expel()
    this.#inbound.expel()
  }

  close(): Promise<void> {
    this.#closing ??= this.#close()
    return this.#closing
  }

  async #close(): Promise<void> {
    this.#handler = undefined
    const closed = this.#closeAll().catch(this.#setup.warn('streams'))
    let timer: NodeJS.Timeout | undefined
    const timeout = new Promise<void>((resolve) => {
      timer = setTimeout(resolve, closeTimeoutMs)
    })
    await Promise.race([closed, timeout])
    clearTimeout(timer)
    await this.list?.close()
    this.pods?.close()
    await (await this.#joinerEntry)?.close()
    await this.#setup.disk?.close()
  }

  async #closeAll(): Promise<void> {
    this.#setup.advertisedName?.close()
    this.#authProber.close()
    this.foreignPeers?.close()
    this.prober?.close()
    const gossip = this.gossip?.close().catch(this.#setup.warn('gossip'))
    await Promise.all([this.#discovery.close(), this.datagrams.close(), this.streams.close()])
    await gossip
    this.#inbound.close()
    this.#setup.pendingConnections.close()
    await this.#setup.node.stop()
  }

  async #probeSecret(authenticator: Authenticator, address: string): Promise<void> {
    // Every authentication probe of a stalled process would stay in its accept backlog.
    if (this.prober?.isWaitingFor(address) === true) return
    // The replicas of a host need no peer of another project, so its refusal is only a warning.
    const mayRefuse =
      !this.#setup.isListedOnHost || (await authenticator.compareSecrets(address)) === 'not-foreign'
    if (mayRefuse) await authenticator.probe(address)
  }

  #makeForeignPeers(authenticator: Authenticator): ForeignPeers {
    return new ForeignPeers({
      clock: this.clock,
      address: this.address,
      isHeard: (address) => this.datagrams.isHeard(address),
      forgetHeard: (address) => this.datagrams.forgetHeard(address),
      isStalled: (address) => this.prober?.isWaitingFor(address) === true,
      compareSecrets: (address) => authenticator.compareSecrets(address),
    })
  }

  #makeGossip(setup: SocketPortsOptions): GossipPort | undefined {
    const { parts, options, counters, keyring, node } = setup
    if (parts.GossipPort === undefined) return undefined
    return new parts.GossipPort({
      node,
      cluster: options.cluster,
      cipher: cipherFor('gossip', options, keyring),
      isAdmitted: (connection) => this.#inbound.isAdmitted(connection),
      counters,
      handle: (from, bytes) => this.#handle({ type: 'gossip', from, bytes }),
    })
  }

  #handle(input: NetworkInput): void {
    try {
      this.#handler?.(input)
    } catch (error) {
      this.#setup.warn('streams')(error instanceof Error ? error : new Error(String(error)))
    }
  }
}

async function addressAt(
  { advertise, listen }: PortsOptions,
  table: InterfaceTable | undefined,
  sources: DiscoverySources,
): Promise<NetworkSetup['addressAt']> {
  if (advertise !== undefined) return () => advertise
  const hosts = ambiguousHosts(listen.host, table)
  const host = ownHost(listen.host, table, await listedHosts({ hosts, port: listen.port, sources }))
  return (port) => formatAddress(host, port)
}

/** Undefined unless `advertise` has a host name. */
function advertisedNameOf(
  { advertise, listen }: PortsOptions,
  warn: (error: Error) => void,
): AdvertisedName | undefined {
  const name = parseHostName(advertise)
  if (name === undefined) return undefined
  return new AdvertisedName({
    name,
    listened: listen.host,
    table: readInterfaces,
    resolver: nameResolvers({ from: listen.host })(),
    clock: realClock,
    warn,
  })
}

/**
 * Whether the advertised address may lead to another host or port. If unsure, it returns true, so
 * that a refusal there is never taken as evidence of a crash.
 */
function isForwarded(
  { advertise, listen }: PortsOptions,
  table: InterfaceTable | undefined,
): boolean {
  const parsed = advertise === undefined ? undefined : parseAddress(advertise)
  if (parsed === undefined) return false
  return parsed.port !== listen.port || !isOwnHost(table, listen.host, parsed.host)
}

/** Returns undefined in a cluster without a secret, where nothing is encrypted. */
function cipherFor(
  purpose: 'datagrams' | 'gossip',
  { cluster }: PortsOptions,
  keyring: Keyring | undefined,
): MessageCipher | undefined {
  return keyring && new MessageCipher({ cluster, keyring, purpose, clock: realClock })
}

/** Binds the datagram port, then the stream port. With port 0, retries until both are free. */
async function bind(setup: NetworkSetup, key: PrivateKey | undefined): Promise<BoundSockets> {
  const { options, transport, pendingConnections } = setup
  const { host, port } = options.listen
  for (let attempt = 1; ; attempt++) {
    const datagrams = await bindDatagramsOf(setup)
    const streamPort = datagrams.port + transport.portOffset
    try {
      // Port 65535 has no next port for streams.
      if (streamsAt(transport, { host, port: datagrams.port }) === undefined) {
        throw new Error('EADDRINUSE')
      }
      const enter: Enter = (connection) => pendingConnections.enter(connection)
      const dialled: Dialled = (connection) => pendingConnections.dialled(connection)
      const node = await startNode({ transport, host, port: streamPort, enter, dialled, key })
      pendingConnections.watch(node.libp2p)
      return { datagrams, node }
    } catch (error) {
      await datagrams.close()
      const { protocol } = transport
      const refusal = bindError(error, { protocol, host, port: streamPort, use: useOf(transport) })
      if (port !== 0 || !isInUse(refusal) || attempt >= portAttempts) throw refusal
    }
  }
}

function bindDatagramsOf(setup: NetworkSetup): Promise<BoundDatagrams> {
  const { options, transport, counters, warn, keyring, notices } = setup
  const { host, port } = options.listen
  return bindDatagrams({
    host,
    port,
    counters,
    cipher: cipherFor('datagrams', options, keyring),
    warn: warn('datagrams'),
    mismatched: (mismatch, from) => {
      const sender = parseAddress(from)?.host ?? from
      notices.report(mismatch, sender, () => mismatchText(mismatch, from))
    },
  }).catch((error) => {
    throw bindError(error, { protocol: 'UDP', host, port, use: useOf(transport) })
  })
}

function useOf({ name }: Transport): string {
  return name === 'tcp' ? 'both UDP and TCP' : 'datagrams and, on the next port, for QUIC'
}
