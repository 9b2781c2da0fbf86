/** A NestJS application whose replicas share a counter and a scheduled job. */
import 'reflect-metadata'
import { Module } from '@nestjs/common'
import { NestFactory } from '@nestjs/core'
import { ExpressAdapter } from '@nestjs/platform-express'
import { Peer } from 'quorate'
import { PeerModule } from './peer.module.ts'
import { ReportService } from './report.service.ts'
import { VisitsController } from './visits.controller.ts'

@Module({ imports: [PeerModule], controllers: [VisitsController], providers: [ReportService] })
class AppModule {}

const { HOST = '127.0.0.1', PORT = '3000' } = process.env
const app = await NestFactory.create(AppModule, new ExpressAdapter())
app.enableShutdownHooks()
await app.listen(PORT, HOST)
console.log(`${app.get(Peer).name} listens on ${await app.getUrl()}`)
