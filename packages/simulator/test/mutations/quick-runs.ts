/** The mutations that `npm test` must catch by itself, because CI may leave out the slow files. */
import { autoMutations } from './tables/auto.ts'

export const quickSeed = 1

/** These files have unit tests in `packages/cluster/test/auto` that catch their mutations. */
const unitTested = /\/auto\/(clauses\/|listing\.ts)/

/** The other bugs of `bootstrap: 'auto'` that allow two holders, or a fencing token that falls. */
export const quickMutations = autoMutations.filter(
  ({ invariant, edits }) =>
    ['A1', 'A2'].includes(invariant) &&
    edits.some(({ file }) => file.startsWith('cluster/') && !unitTested.test(file)),
)
