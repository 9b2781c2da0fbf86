import { performance } from 'node:perf_hooks'

/** Fakes and spies replace the method on the object, not the class. Bun has it only on the object. */
const nowOfPerformance: () => number = Object.getPrototypeOf(performance).now ?? performance.now

/** The real `performance.now()`. */
export const performanceNow: () => number = nowOfPerformance.bind(performance)
