/** Simulated time, processes and networks, for tests and the simulator. It is not published. */
export { EventQueue } from './event-queue.ts'
export { type Faults, type OrderedLink, TestNetwork } from './network.ts'
export { TestProcess } from './process.ts'
