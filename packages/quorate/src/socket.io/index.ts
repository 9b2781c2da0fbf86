/** The entry point `quorate/socket.io`: an adapter that runs Socket.IO on several replicas. */
import '../node-version.ts'

export { createAdapter } from '@quorate/socket-io'
