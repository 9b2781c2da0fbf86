/** Provides the peer, and stops it when the application shuts down. */
import { Inject, Module, type OnApplicationShutdown } from '@nestjs/common'
import { createPeer, Peer } from 'quorate'

const { CLUSTER = 'nest-example' } = process.env

@Module({
  providers: [
    {
      provide: Peer,
      useFactory: () => createPeer({ cluster: CLUSTER, bootstrap: 'auto', releaseOnExit: true }),
    },
  ],
  exports: [Peer],
})
export class PeerModule implements OnApplicationShutdown {
  @Inject(Peer) private readonly peer!: Peer

  /** Nest calls this after the HTTP server has closed, so no request loses its peer. */
  async onApplicationShutdown(): Promise<void> {
    await this.peer.drain()
    await this.peer.stop()
  }
}
