/**
 * Chooses the size of a costly test, such as its number of seeds. Only `npm test` without a path uses
 * `quick`. CI, a named path and mocha itself use `full`.
 */
export function sized(sizes: { readonly quick: number; readonly full: number }): number {
  return process.env.QUORATE_TEST_SIZE === 'quick' ? sizes.quick : sizes.full
}
