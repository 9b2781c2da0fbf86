import { setTimeout as sleep } from 'node:timers/promises'
import { Inject, Injectable, type OnApplicationBootstrap } from '@nestjs/common'
import { Peer } from 'quorate'
import { scheduler } from 'quorate/recipes'
import { Database } from './database.ts'

/** Sends a report every two seconds, from one replica. */
@Injectable()
export class ReportService implements OnApplicationBootstrap {
  @Inject(Peer) private readonly peer!: Peer
  @Inject(Database) private readonly database!: Database

  onApplicationBootstrap(): void {
    scheduler(this.peer, 'report', {
      schedule: '*/2 * * * * *',
      run: async ({ signal }) => {
        console.log('Report started')
        await sleep(1_000, undefined, { signal })
        this.database.addReport()
        console.log('Report sent')
      },
    })
  }
}
