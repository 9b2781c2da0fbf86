/**
 * The Socket.IO adapter and emitter, which applications import as `quorate/socket.io`.
 *
 * @packageDocumentation
 */
export { type AdapterOptions, createAdapter } from './create-adapter.ts'
export { createEmitter, type Emitter } from './emitter.ts'
