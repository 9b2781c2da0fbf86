import { type DynamicModule, Module } from '@nestjs/common'
import { Peer } from 'quorate'
import { Database } from './database.ts'
import { ReportService } from './report.service.ts'
import { ReportsController } from './reports.controller.ts'
import { VisitsController } from './visits.controller.ts'

@Module({
  controllers: [ReportsController, VisitsController],
  providers: [Database, ReportService],
})
// biome-ignore lint/complexity/noStaticOnlyClass: a module of Nest is a class
export class AppModule {
  /** Lets the services of all modules get the peer with `@Inject(Peer)`. */
  static with(peer: Peer): DynamicModule {
    const providers = [{ provide: Peer, useValue: peer }]
    return { module: AppModule, global: true, providers, exports: [Peer] }
  }
}
