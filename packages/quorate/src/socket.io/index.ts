/** The entry point `quorate/socket.io`: an adapter that runs Socket.IO on several replicas. */
import '../node-version.ts'

export { type AdapterOptions, createAdapter, createEmitter, type Emitter } from '@quorate/socket-io'
