/** Lifelines share the peer's port, and libp2p has no public way to leave a connection to others. */
import type { Server, Socket } from 'node:net'
import type { Transport } from '@libp2p/interface'
import { required } from './required.ts'

/** Sees a connection before libp2p does. `pass` gives it to libp2p. */
export type Screen = (socket: Socket, pass: () => void) => void

/** Changes a TCP transport so that its listeners show each new connection to `screen`. */
export function withScreen<Components, T extends Transport>(
  create: (components: Components) => T,
  screen: Screen,
): (components: Components) => T {
  return (components) => {
    const transport = create(components)
    const createListener = transport.createListener.bind(transport)
    transport.createListener = (options) => {
      const listener = createListener(options)
      const server = required((listener as { server?: Server }).server, "a TCP listener's server")
      const accept = required(server.listeners('connection')[0], "a TCP listener's handler")
      server.removeAllListeners('connection').on('connection', (socket: Socket) =>
        // The handler throws once the listener has closed.
        screen(socket, () => (server.listening ? accept(socket) : socket.destroy())),
      )
      return listener
    }
    return transport
  }
}
