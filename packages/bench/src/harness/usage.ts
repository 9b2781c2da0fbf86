/** Checks a benchmark's command line. */

export function isWhole(value: number, least: number, most = Number.MAX_SAFE_INTEGER): boolean {
  return Number.isInteger(value) && value >= least && value <= most
}

/** Unless the arguments are valid, prints `usage`, which starts with the benchmark's name, and exits. */
export function requireUsage(isValid: boolean, usage: string): asserts isValid {
  if (isValid) return
  console.error(`npm run bench -- ${usage}`)
  process.exit(2)
}

/** Parses the command line. If `read` throws, prints its message and `usage`, and exits. */
export function argumentsOrExit<T>(read: (args: readonly string[]) => T, usage: string): T {
  try {
    return read(process.argv.slice(2))
  } catch (error) {
    console.error(`${(error as Error).message}\n${usage}`)
    process.exit(2)
  }
}
