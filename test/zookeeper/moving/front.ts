/** Addresses that clients keep while the servers behind them change, as a load balancer's are. */
import { once } from 'node:events'
import { type AddressInfo, createServer, type Socket } from 'node:net'
import { socketTo } from '../support/raw-client.ts'

export class Front {
  #targets: readonly string[] = []
  readonly #sockets = new Set<Socket>()
  readonly #servers = [0, 1, 2].map((index) => createServer((socket) => this.#relay(socket, index)))

  async listen(): Promise<string[]> {
    await Promise.all(
      this.#servers.map((server) => once(server.listen(0, '127.0.0.1'), 'listening')),
    )
    return this.#servers.map((server) => `127.0.0.1:${(server.address() as AddressInfo).port}`)
  }

  /** Closes all connections. Without targets, it closes new ones too. */
  pointTo(targets: readonly string[]): void {
    this.#targets = targets
    for (const socket of this.#sockets) socket.destroy()
  }

  close(): void {
    this.pointTo([])
    for (const server of this.#servers) server.close()
  }

  #relay(client: Socket, index: number): void {
    const target = this.#targets[index % this.#targets.length]
    if (target === undefined) return void client.destroy()
    const server = socketTo(target)
    for (const [from, to] of [
      [client, server],
      [server, client],
    ] as const) {
      this.#sockets.add(from.setNoDelay())
      from.on('error', () => {}).pipe(to)
      from.once('close', () => {
        this.#sockets.delete(from)
        to.end()
      })
    }
  }
}
