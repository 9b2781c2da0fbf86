import { setTimeout as sleep } from 'node:timers/promises'
import { Inject, Injectable, type OnApplicationBootstrap } from '@nestjs/common'
import { Peer } from 'quorate'
import { scheduler } from 'quorate/recipes'

/** Sends a report every two seconds, from one replica. */
@Injectable()
export class ReportService implements OnApplicationBootstrap {
  @Inject(Peer) private readonly peer!: Peer

  onApplicationBootstrap(): void {
    scheduler(this.peer, 'report', {
      schedule: '*/2 * * * * *',
      async run({ signal }) {
        console.log('Report started')
        await sleep(1_000, undefined, { signal })
        console.log('Report sent')
      },
    })
  }
}
