import { type Peer, QuorateError } from '@quorate/peer'
import * as library from 'socket.io-adapter'
import { replicated } from './adapter.ts'
import { checkArguments } from './arguments.ts'
import { groupOf } from './groups.ts'
import { recovering } from './recovery.ts'
import { Replicas } from './replicas.ts'

// A named import would be a syntax error beside Socket.IO 4.5, whose library lacks the second class.
const { Adapter, SessionAwareAdapter = Adapter } = library
const [Plain, Recovering] = [
  replicated(Adapter),
  replicated(recovering(SessionAwareAdapter, Adapter)),
]

export interface AdapterOptions {
  /** Only servers and emitters with the same key share events. @default 'socket.io' */
  readonly key?: string | undefined
  /**
   * Called when this replica has missed events of the member with this id, or cannot rule that out.
   * @default closes all connections of this server, so that the clients reconnect and join their rooms again
   */
  readonly onLoss?: ((from: string) => unknown) | undefined
}

/**
 * Returns the `adapter` option of a Socket.IO server. A peer serves one open server for each key.
 *
 * @throws QuorateError ERR_QUORATE_OPTION
 */
// biome-ignore lint/suspicious/noExplicitAny: the type `Adapter` fits only its own copy of the library
export function createAdapter(peer: Peer, options?: AdapterOptions): (namespace: any) => any {
  checkArguments(peer, options, ['key', 'onLoss'])
  const { key, onLoss } = options ?? {}
  const servers = new WeakMap<object, Replicas>()
  // Socket.IO calls this with `new`, once for each namespace.
  return function adapterOf(namespace) {
    const { server } = namespace
    if (server._opts === undefined) {
      const rule = 'Socket.IO 4.8 or later'
      const text = `quorate/socket.io needs ${rule}, and this server is older; run \`npm install socket.io@^4.8\``
      throw new QuorateError('ERR_QUORATE_OPTION', text, { option: 'adapter', rule })
    }
    const replicas =
      servers.get(server) ??
      new Replicas(groupOf(peer, key), onLoss || (() => closeConnections(server)))
    servers.set(server, replicas)
    return new (server._opts.connectionStateRecovery ? Recovering : Plain)(namespace, replicas)
  }
}

/**
 * A missed `socketsLeave` would keep a user in a room. A client reconnects after its connection is
 * closed, but not after `disconnect()`.
 */
function closeConnections({ _nsps }: library.Adapter['nsp']): void {
  for (const { sockets } of _nsps.values())
    for (const socket of sockets.values()) socket.conn.close()
}
