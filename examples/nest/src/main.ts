/** A NestJS application with a database, whose replicas share a counter and a scheduled job. */
import 'reflect-metadata'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import type { INestApplication } from '@nestjs/common'
import { NestFactory } from '@nestjs/core'
import { ExpressAdapter } from '@nestjs/platform-express'
import { createPeer } from 'quorate'
import { AppModule } from './app.module.ts'
import { ReportsController } from './reports.controller.ts'

const { CLUSTER = 'nest-example', HOST = '127.0.0.1', PORT = '3000' } = process.env
// The peer needs the server, and Nest needs the peer, so the server comes first.
const adapter = new ExpressAdapter()
const server = createServer(adapter.getInstance())
let app: INestApplication | undefined
const peer = await createPeer({
  cluster: CLUSTER,
  runAs: 'replica',
  stopOnSignal: {
    close: [() => app?.get(ReportsController).endStreams(), server],
    // This runs Nest's shutdown hooks, which close the database. Do not call enableShutdownHooks().
    afterDrain: [() => app?.close()],
  },
})
app = await NestFactory.create(AppModule.with(peer), adapter)
await app.init()
server.listen(Number(PORT), HOST, () => {
  console.log(`${peer.name} listens on http://${HOST}:${(server.address() as AddressInfo).port}`)
})
