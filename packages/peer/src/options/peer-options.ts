/** The options of `createPeer`, as given and as resolved. `resolve.ts` validates them. */

import type { LimitsPlan } from '@quorate/cluster'
import type { Algorithm } from '@quorate/election'
import type { Address, PeerId, Secrets, Timing, TransportName } from '@quorate/kernel'
import type { Limits } from '@quorate/replicated-state'
import type { PortsOptions, ResolveFunction } from '@quorate/runtime'
import type { GivenMetadata } from '../model/metadata.ts'
import type { Logger } from '../reporting/logger.ts'

/** Individual timing values, in milliseconds. Omitted values come from the preset `lan`. */
export type TimingOptions = { readonly [Field in keyof Timing]?: Timing[Field] | undefined }

/** An HTTP server of Node's, or a function that closes something and may return a promise. */
export type Closer = { close(callback?: (error?: Error) => void): unknown } | (() => unknown)

export interface PeerOptions {
  /** The cluster's name, 1 to 64 characters. Peers with a different name are ignored. */
  readonly cluster: string
  /**
   * Reads the `QUORATE_` variables, which beat the fields that they name, and sets the defaults of a role. See
   * "runAs" in docs/reference/options.md.
   *
   * A `'replica'` is a process of a service. It defaults to `bootstrap: 'auto'` and
   * `stopOnSignal`. Without a listener for `fatal`, that
   * event ends the process. A `'script'` joins the replicas' cluster, and never votes.
   * @default none
   */
  readonly runAs?: 'replica' | 'script' | undefined
  /**
   * The shared secret that authenticates peers and encrypts their traffic: an unguessable string or
   * byte array of at least 16 bytes (`openssl rand -base64 32`). Required unless `listen.host` is
   * loopback; without it, every process on the machine is trusted. During rotation, pass
   * `[encrypts, also accepted]`; see `rotateSecret`.
   * @default none
   */
  readonly secret?: Secrets | undefined
  /**
   * The ids of the peers that this one accepts. They must also know the secret. A peer keeps its id
   * only with `storage`; otherwise it gets a new one at every start.
   * @default every peer that knows the secret
   */
  readonly allow?: readonly PeerId[] | undefined
  /**
   * A display name of 1 to 64 characters. It need not be unique. @default host name and short id
   */
  readonly name?: string | undefined
  /**
   * Where this peer listens. TCP and UDP use the same port number; port 0 picks a free one. The
   * host is an IP address of this machine, or a wildcard (`0.0.0.0`, `::`), which requires
   * `advertise` unless the machine has one obvious address, or `discovery` lists exactly one of its
   * addresses. Any host other than loopback requires a `secret`.
   *
   * The host `'lan'` is this machine's IPv4 address on its LAN, whichever that is at the time.
   * `createPeer` waits until there is one. `discovery.lan.interfaces` overrides the choice.
   * @default { host: '127.0.0.1', port: 0 }
   */
  readonly listen?:
    | { readonly host?: string | undefined; readonly port?: number | undefined }
    | undefined
  /**
   * The transport for connections: TCP, or QUIC for lossy networks. All peers of a cluster must use
   * the same one; a peer with the other is refused. `quic` needs the package
   * `@chainsafe/libp2p-quic` and the next UDP port as well, and detects crashes only by timeout.
   * See "QUIC" in docs/reference/options.md.
   * @default 'tcp'
   */
  readonly transport?: TransportName | undefined
  /**
   * Whether proof that a process has ended replaces the timeouts, so that its locks move at once.
   *
   * With `auto`, each peer holds two silent connections to each voter, which only the end of its
   * process closes in two different ways. A closed port on this machine counts, once the system
   * confirms it. `lifelines` does the same, and warns where those connections do not work.
   * @default 'auto'
   */
  readonly crashEvidence?: 'auto' | 'lifelines' | 'off' | undefined
  /**
   * The `host:port` at which others reach this peer, if it differs from the listen address: behind
   * NAT, in a container, or on a wildcard address. Give exactly one, and a fixed `listen.port`. If
   * it is not an address of this host, or has a different port, only timeouts detect a crash of
   * this peer. A host name is resolved at each start; if it changes later, the peer warns that it
   * needs a restart.
   * @default the listen address
   */
  readonly advertise?: readonly Address[] | undefined
  /**
   * How peers find each other. All methods run at once. A discovered peer must still authenticate.
   */
  readonly discovery?:
    | {
        /**
         * Multicast DNS. It uses the interface that has the address of `listen.host` (of
         * `advertise`, for a wildcard), or the interfaces listed by name (`eth0`) or address. An
         * address is announced only on interfaces from which it is reachable.
         * @default true without a list of peers, and with `listen.host: 'lan'`
         */
        readonly lan?: boolean | { readonly interfaces: readonly string[] } | undefined
        /**
         * The `host:port` addresses of possible peers. A host name is looked up every 10 s.
         * Spaces around an entry and empty entries are ignored. @default []
         */
        readonly seeds?: readonly Address[] | undefined
        /**
         * One or more DNS names, looked up every 10 s. `name:port` uses all A and AAAA records. A
         * name without a port uses the SRV records of `_quorate._tcp.name`. @default none
         */
        readonly dns?: string | readonly string[] | undefined
        /**
         * The path of a UTF-8 or UTF-16 text file of `host:port` addresses, as in `seeds`,
         * separated by newlines or commas. `#` begins a comment. The peer checks the file every 2 s
         * and reads it when it has changed. @default none
         */
        readonly file?: string | undefined
        /**
         * Returns the `host:port` of every replica, for example from a cloud API. An IP address alone
         * gets this peer's port. It must throw rather than return a partial list. It is called every
         * 10 s, or with `bootstrap: 'auto'` five times per safety period. @default none
         */
        readonly resolve?: ResolveFunction | undefined
        /**
         * Asks the Kubernetes API server for the pods that match a label selector. It works only
         * inside a pod whose service account may `list` and `watch` pods. @default none
         */
        readonly kubernetes?:
          | {
              /** A label selector, as for `kubectl get pods -l`: `'app=orders'`. */
              readonly selector: string
              /** The namespace of the pods. @default this pod's */
              readonly namespace?: string | undefined
              /**
               * The port on which the pods' peers listen.
               * @default `listen.port`, or if that is 0, each pod's container port named `quorate`
               */
              readonly port?: number | undefined
              /** The container that runs the peer. @default the one that declares the port, or any */
              readonly container?: string | undefined
              /**
               * The directory with the files `token`, `ca.crt` and `namespace`.
               * @default '/var/run/secrets/kubernetes.io/serviceaccount'
               */
              readonly serviceAccountDirectory?: string | undefined
            }
          | undefined
        /**
         * For `bootstrap: 'auto'`: how long the list may take to show a change, caches included. A
         * bootstrap or recovery waits longer than this. If it is not set, a list with DNS names also
         * allows for a cache of 30 s.
         * @default 0.4 safety periods (2,000), or 0 if `kubernetes` is the only discovery
         */
        readonly lagMs?: number | undefined
      }
    | undefined
  /**
   * Sends committed entries to learners over pubsub. The leader then builds one message for all of
   * them, and they do not acknowledge each entry. If false, the leader replicates to each learner
   * separately. The guarantees are the same either way.
   * @default true
   */
  readonly gossip?: boolean | undefined
  /**
   * How a cluster starts. With `'auto'`, any number of identical replicas form one cluster, and in
   * memory recover by themselves from a lost majority. On several hosts, `discovery` must list every
   * replica. See docs/reference/automatic-clusters.md.
   *
   * `{ expect }` bootstraps once that many peers with this option see each other. They become the
   * initial voters. `expect` must be more than half the number of peers that have the option,
   * because otherwise two clusters could form; in that case no peer bootstraps, and the event
   * `refused` says why. It first looks for a live cluster, and waits until most of the list in
   * `discovery` has answered or refused. Omit the option to only join.
   */
  readonly bootstrap?: 'auto' | { readonly expect: number } | undefined
  /**
   * The target number of voters for a new cluster, an odd number from 1 to 63. The cluster fills it
   * by promoting learners, the peers that replicate the log without voting. The initial voters must
   * agree on it. `peer.setVoters` changes it later.
   * @default 5, or `expect` rounded up to an odd number if that is more
   */
  readonly voters?: number | undefined
  /**
   * False makes this peer an observer. It reads, writes and holds locks like any other, but never
   * votes, and adopts the cluster's `timing`, `limits` and `election`. It cannot have `bootstrap`.
   * @default true
   */
  readonly voter?: boolean | undefined
  /**
   * The directory for this peer's identity, votes and log. It must not be shared, and is created if
   * missing. A plain path means `{ directory: path }`. After a restart the peer keeps its id, its
   * place as a voter and its data. Either all initial voters have storage or none has. `adopt`
   * accepts a copied or restored directory; use it only if no peer has run on the original or on
   * another copy since the copy was made.
   *
   * With `'memory'`, a restarted process is a new peer, and the keys end with the last one.
   * @default 'memory', but a deployed peer with `bootstrap` must choose
   */
  readonly storage?: // The absent fields let a program read `options.storage?.directory` without narrowing the type.
    | (string & { readonly directory?: undefined; readonly adopt?: undefined })
    | { readonly directory: string; readonly adopt?: boolean | undefined }
    | undefined
  /**
   * Data that this peer publishes to all members, such as `{ role: 'api' }`: a plain object of at
   * most 512 bytes as JSON. `peer.members.setMetadata` changes it. @default {}
   */
  readonly metadata?: GivenMetadata | undefined
  /**
   * How the voters decide which of them campaigns first when the leader is gone. It does not affect
   * which voters can win. With `bully`, each voter asks all higher-ranked voters at once, which
   * takes the fewest round trips. With `ring`, one token circulates, which takes the fewest
   * messages when many voters notice at once. A cluster keeps the algorithm that it started with. A
   * peer with another one adopts the cluster's or stops, as described for `timing`.
   * @default { algorithm: 'bully' }
   */
  readonly election?: { readonly algorithm?: Algorithm | undefined } | undefined
  /**
   * This peer's preference for leadership, an integer from −100 to 100. A leader transfers
   * leadership to a reachable, up-to-date voter of strictly higher priority, and to one of equal
   * priority only for its `whileLeading`. A peer with a negative priority therefore leads only while no other can. Priority
   * never overrides a longer log. A peer with a higher priority than all voters takes the place of
   * one, once it has been healthy for a safety period. For that it needs `bootstrap`, or `storage`
   * with `listen.host: 'lan'`.
   * @default 0
   */
  readonly priority?: number | undefined
  /**
   * The group of machines that may fail together with this one, such as `'eu-west-1a'`, in up to 64
   * characters. Where the running replicas allow it, the leader spreads the votes so that no zone
   * holds a majority, whatever their `priority`. Only a peer with `bootstrap`, or with `storage` on a
   * LAN, gets a vote for its zone. An empty string means none.
   * @default none
   */
  readonly zone?: string | undefined
  /**
   * Size limits for operations and for the whole store of a new cluster. `peer.reconfigure` changes
   * them later. A peer with other limits adopts the cluster's or stops, as described for `timing`.
   * Larger values need more memory on every peer and can delay the leader's heartbeats for longer.
   * @default see each field
   */
  readonly limits?:
    | {
        /**
         * The maximum size of a path in UTF-8; 32 to 2,048. `reconfigure` can raise it to 16,000.
         * Above 2,048, a path may have 128 levels instead of 32. @default 1,024
         */
        readonly pathBytes?: number | undefined
        /** The maximum size of a value; 1 to 2,097,152. @default 1 MiB */
        readonly valueBytes?: number | undefined
        /** The maximum number of steps in a transaction; 1 to 512. @default 128 */
        readonly transactionSteps?: number | undefined
        /**
         * The maximum total size of a transaction's values; `valueBytes` to 2,097,152.
         * @default 1 MiB, or `valueBytes`
         */
        readonly transactionBytes?: number | undefined
        /**
         * The maximum size of all keys together, as counted under "Store size" in
         * docs/reference/keys.md; 1 to 671,088,640. A write that would exceed it is rejected.
         * @default 256 MiB
         */
        readonly storeBytes?: number | undefined
      }
    | undefined
  /**
   * Gives a cluster that this peer bootstraps the highest `pathBytes` and `storeBytes`, unless `limits`
   * names them. They take effect when a ZooKeeper client first needs them. Other peers do not need
   * the option, and a cluster that exists keeps its limits.
   * @default false
   */
  readonly zookeeperLimits?: boolean | undefined
  /**
   * A preset: `local` for one machine, `datacenter` for a fast failover in one
   * data centre, `lan` for one network, `economy` for small devices and crowded machines, `wan` for
   * several sites. An object overrides individual values of `lan`.
   *
   * The option sets the timing of a new cluster; `peer.reconfigure` changes it later. A peer whose
   * timing differs from its cluster's adopts the cluster's and warns. An observer does not warn.
   * @default 'lan'
   */
  readonly timing?: 'local' | 'datacenter' | 'lan' | 'economy' | 'wan' | TimingOptions | undefined
  /**
   * Runs the peer in a worker thread, so that an application that blocks its event loop stays a
   * member, keeps its sessions and can lead. The API is the same, and local reads stay synchronous.
   * It costs a second copy of the keys and some time per operation
   * (docs/explanation/performance.md). It also hides a hung application from the other peers; see
   * docs/how-to/choose-the-timing.md. It cannot be combined with `transport: 'quic'`.
   * @default false
   */
  readonly worker?: boolean | undefined
  /**
   * Calls `drain()` and then `stop()` on SIGTERM and SIGINT, also while `ready()` waits. `drainMs` is
   * the drain's deadline, by default 20 s. When all such peers have stopped, the signal ends the
   * process, unless the application listens for that signal itself. A pod that its StatefulSet has
   * scaled away calls `leave()` instead of `stop()`. See docs/how-to/shut-down.md.
   * @default false
   */
  readonly stopOnSignal?:
    | boolean
    | {
        readonly drainMs?: number | undefined
        /**
         * For a framework that exits in its own signal handler. After the signal, `process.exit()`
         * returns, and takes effect when the peer has stopped, or 35 s after the drain's deadline.
         * `afterDrain` adds 5 s, and so does `storage` together with `discovery.kubernetes`.
         * @default true in a Next.js server, otherwise false
         */
        readonly delayExit?: boolean | undefined
        /**
         * Node's HTTP servers, and functions that end streams and WebSockets. The peer closes them
         * in order before it drains, so requests in progress can still take locks. Those requests
         * get all of `drainMs`, but the drain begins by half of it. An entry that throws or hangs
         * causes a warning.
         * @default []
         */
        readonly close?: readonly Closer[] | undefined
        /**
         * Functions that close what jobs and requests use, such as `() => app.close()`. They run in
         * order once those have ended or had their time, and before the peer stops. They get 5 s
         * in all. One that throws or hangs causes a warning.
         * @default []
         */
        readonly afterDrain?: readonly (() => unknown)[] | undefined
        /**
         * A signal that acts as SIGTERM does, but calls `leave()` instead of `stop()`. Send it to a
         * replica whose `storage` will not come back. @default none
         */
        readonly leaveOn?:
          | 'SIGUSR2'
          | 'SIGHUP'
          | 'SIGQUIT'
          | 'SIGBREAK'
          | 'SIGTERM'
          | 'SIGINT'
          | undefined
      }
    | undefined
  /**
   * Frees this peer's locks and leadership at once when its process ends through `process.exit()`,
   * an uncaught exception or an unhandled rejection. It needs no crash evidence. The usual timeouts
   * apply while a child process runs, with `worker`, without direct TCP links, and on Windows.
   * Requests in flight, background commands and the writes of a very slow exit need a fencing token.
   * Unsafe behind a service mesh or proxy.
   * See "Exit notices" in docs/explanation/crash-evidence.md.
   * @default false
   */
  readonly releaseOnExit?: boolean | undefined
  /**
   * The names of the risks that this peer does not tell of, such as `'one-machine'`. An unknown name
   * causes a warning. See docs/reference/risks.md.
   * @default []
   */
  readonly acceptRisks?: readonly string[] | undefined
  /** @default warnings and errors go to stderr */
  readonly logger?: Logger | undefined
}

/** Options with every default filled in and every rule checked. */
export interface ResolvedOptions {
  readonly cluster: string
  readonly name: string | undefined
  readonly secret: Secrets | undefined
  readonly allow: readonly PeerId[] | undefined
  readonly listen: { readonly host: string; readonly port: number }
  readonly transport: TransportName
  readonly crashEvidence: boolean
  /** @internal */
  readonly hasLifelines?: boolean | undefined
  /** @internal */
  readonly areLifelinesOptional?: boolean | undefined
  readonly advertise: Address | undefined
  readonly discovery: PortsOptions['discovery']
  readonly gossip: boolean
  readonly bootstrap: 'auto' | { readonly expect: number } | undefined
  /** Present only with `bootstrap: 'auto'`. */
  readonly list?: PortsOptions['list']
  readonly voters: number
  /** Present only for an observer. */
  readonly voter?: false
  readonly storage: { readonly directory: string; readonly adopt: boolean } | undefined
  /** The metadata, encoded as JSON. */
  readonly metadata: Uint8Array | undefined
  readonly algorithm: Algorithm
  readonly priority: number
  readonly zone?: string | undefined
  readonly limits: Limits
  /** Present only with `zookeeperLimits`. */
  readonly limitsPlan?: LimitsPlan
  readonly timing: Timing
  readonly worker: boolean
  readonly stopOnSignal?: PeerOptions['stopOnSignal']
  readonly releaseOnExit?: boolean | undefined
  /** @internal */
  readonly acceptRisks?: readonly string[] | undefined
  /** @internal */
  readonly exitsOnFatal?: true
  readonly logger: Logger
}

/** Whether the peer should warn if it finds no other. A replica may well be the only one. */
export function expectsOthers({ bootstrap }: Pick<ResolvedOptions, 'bootstrap'>): boolean {
  return bootstrap !== 'auto' && bootstrap?.expect !== 1
}
