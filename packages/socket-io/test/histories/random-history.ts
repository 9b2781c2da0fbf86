/** Random starts, stops, kills, stalls and cuts of replicas and emitters, with events in between. */
import { generator } from './determinism.ts'
import { World } from './world.ts'

const steps = 30
const maxProcesses = 6

/** The seed chooses the steps, and the peers' own random choices. */
export async function randomHistory(seed) {
  const random = generator(seed)
  const pick = (list) => list[Math.floor(random() * list.length)]
  const world = await World.start(seed)
  // Every fourth history has no absence, so that any onLoss in it needs another reason.
  const awayMs = () =>
    seed % 4 === 0 ? 0 : pick([1_000, 3_000, 8_000, 8_000, 20_000, 45_000, 80_000])
  const lateMs = () => (seed % 4 === 0 ? 0 : pick([0, 0, 0, 6_000]))
  const isFree = (one) => one.absences.every(({ to }) => to <= world.now)
  const withOne = (act, fits = () => true) => {
    const one = pick(world.running.filter(fits))
    return one && act(one)
  }
  const leave = (how) => {
    const ms = awayMs()
    return ms > 0 && withOne((one) => world[how](one, ms), isFree)
  }
  const add = (kind) =>
    world.processes.filter(({ isStopping }) => !isStopping).length < maxProcesses &&
    world.add(kind, lateMs())
  const emit = () => withOne((one) => world.emit(one))
  const actions = [
    ...[emit, emit, emit, emit],
    ...['replica', 'replica', 'replica', 'emitter'].map((kind) => () => add(kind)),
    ...['stall', 'stall', 'cut'].map((how) => () => leave(how)),
    () => world.script(lateMs()),
    () => world.script(),
    () => withOne((one) => world.stop(one)),
    () => withOne((one) => world.emit(one) ?? world.stop(one)),
    () => withOne((one) => world.kill(one, { isSilent: random() < 0.5 })),
  ]
  await world.replicas(1 + (seed % 5 < 4 ? 2 : 0))
  for (let step = 0; step < steps; step++) {
    await pick(actions)()
    await world.wait(pick([1, 50, 500, 2_000, 6_000]))
  }
  await world.settle(90_000)
  return world
}
