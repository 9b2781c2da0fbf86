/** Searches for the longest fault that costs no lock. */

/** A holder counts on only 83% of the timeout, because clocks may drift or slew. */
export const maxPercent = 90
const stepPercent = 5

/**
 * Returns the highest percentage of the session timeout at which all trials pass; 0 if there is none.
 * It goes downward, because one trial can refute a length, and only all of them confirm it.
 */
export async function longestPercent(
  passes: (percent: number, trial: number) => Promise<boolean>,
  { trials, fromPercent }: { readonly trials: number; readonly fromPercent: number },
): Promise<number> {
  for (let percent = fromPercent; percent > 0; percent -= stepPercent) {
    let passed = 0
    while (passed < trials && (await passes(percent, passed))) passed++
    if (passed === trials) return percent
  }
  return 0
}
