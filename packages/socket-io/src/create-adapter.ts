import { type Peer, QuorateError } from '@quorate/peer'
import * as library from 'socket.io-adapter'
import { replicated } from './adapter.ts'
import { Replicas } from './replicas.ts'

// A named import would be a syntax error beside Socket.IO 4.5, whose library lacks the second class.
const { Adapter, SessionAwareAdapter = Adapter } = library
const [Plain, Recovering] = [replicated(Adapter), replicated(SessionAwareAdapter)]

/**
 * Returns the `adapter` option of a Socket.IO server. A peer serves one open server at a time.
 *
 * @throws QuorateError ERR_QUORATE_OPTION
 */
// biome-ignore lint/suspicious/noExplicitAny: the type `Adapter` fits only its own copy of the library
export function createAdapter(peer: Peer): (namespace: any) => any {
  if (typeof peer?.messages?.send !== 'function') {
    const rule = 'the result of `await createPeer()`'
    throw new QuorateError('ERR_QUORATE_OPTION', `peer must be ${rule}`, { option: 'peer', rule })
  }
  const servers = new WeakMap<object, Replicas>()
  // Socket.IO calls this with `new`, once for each namespace.
  return function adapterOf(namespace) {
    const { server } = namespace
    if (server._opts === undefined) {
      const rule = 'Socket.IO 4.8 or later'
      const text = `quorate/socket.io needs ${rule}, and this server is older; run \`npm install socket.io@^4.8\``
      throw new QuorateError('ERR_QUORATE_OPTION', text, { option: 'adapter', rule })
    }
    const replicas = servers.get(server) ?? new Replicas(peer)
    servers.set(server, replicas)
    return new (server._opts.connectionStateRecovery ? Recovering : Plain)(namespace, replicas)
  }
}
