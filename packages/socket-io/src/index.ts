/**
 * The Socket.IO adapter, which applications import as `quorate/socket.io`.
 *
 * @packageDocumentation
 */
export { createAdapter } from './create-adapter.ts'
