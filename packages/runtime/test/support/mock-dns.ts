/** Redirects node:dns, so that ports that look names up send nothing beyond loopback. */
import dns from 'node:dns/promises'
import { syncBuiltinESMExports } from 'node:module'
import type { NameServer } from './name-server.ts'

/** `system` stands in for getaddrinfo. Returns the function that undoes the redirection. */
export function mockDns(server: NameServer, system: (host: string) => string[]): () => void {
  const { lookup, Resolver } = dns
  const install = (members: object) => {
    Object.assign(dns, members)
    syncBuiltinESMExports()
  }
  install({
    lookup: async (host: string) => system(host).map((address) => ({ address, family: 4 })),
    Resolver: class extends Resolver {
      constructor(...options: ConstructorParameters<typeof Resolver>) {
        super(...options)
        server.serve(this)
      }
    },
  })
  return () => install({ lookup, Resolver })
}
