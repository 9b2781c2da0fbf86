import { Controller, Inject, Post } from '@nestjs/common'
import { Peer } from 'quorate'
import { counter } from 'quorate/recipes'

@Controller('api/visits')
export class VisitsController {
  @Inject(Peer) private readonly peer!: Peer

  @Post()
  async add(): Promise<{ visits: number; peer: string }> {
    // Without a quorum a write waits, so give it a deadline.
    const signal = AbortSignal.timeout(10_000)
    const visits = await counter(this.peer, 'visits').add(1, { signal })
    return { visits: Number(visits), peer: this.peer.name }
  }
}
