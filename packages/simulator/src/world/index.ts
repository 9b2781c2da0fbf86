/**
 * The simulated world alone: time, randomness, networks, disks, and processes with their own
 * clocks. Use it to simulate code other than the cluster state machine.
 *
 * It checks nothing, so the caller supplies the checkers.
 *
 * ```ts
 * import { World } from '@quorate/simulator/world'
 *
 * const world = new World(7)
 * world.after(10, () => console.log(world.now))
 * world.runUntil(100)
 * ```
 *
 * @packageDocumentation
 */
export { DatagramNetwork } from './datagrams.ts'
export { Discovery } from './discovery.ts'
export { type DiskKind, SimulatedDisk } from './disk.ts'
export { addressOf, LinkNetwork } from './links.ts'
export { SimulatedProcess } from './process.ts'
export { PubsubNetwork } from './pubsub.ts'
export { calm, Topology, type Weather } from './topology.ts'
export { World } from './world.ts'
