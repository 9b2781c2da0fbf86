import { setTimeout as sleep } from 'node:timers/promises'
import { Controller, Get, Inject, type MessageEvent, Sse } from '@nestjs/common'
import { map, type Observable, ReplaySubject, takeUntil, timer } from 'rxjs'
import { Database } from './database.ts'

@Controller('api')
export class ReportsController {
  @Inject(Database) private readonly database!: Database
  private readonly closing = new ReplaySubject<void>()

  @Get('export')
  async export(): Promise<{ reports: number }> {
    console.log('Export started')
    await sleep(13_000) // stands for a slow query
    return this.database.countReports()
  }

  @Sse('events')
  events(): Observable<MessageEvent> {
    return timer(0, 1_000).pipe(
      map(() => ({ data: this.database.countReports() })),
      takeUntil(this.closing),
    )
  }

  /** An open stream would keep the server open until the drain's deadline. */
  endStreams(): void {
    this.closing.next()
  }
}
