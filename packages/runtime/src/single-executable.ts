/** A single executable's `import()` finds only Node's own modules. Its `require` can find others. */

export function isSingleExecutable(): boolean {
  return process.getBuiltinModule('node:sea')?.isSea() === true
}

/** Returns the handler of a failed import, which looks in the executable's folder instead. */
export function besideExecutable<Library>(specifier: string): (error: unknown) => Library {
  return (error) => {
    if (!isSingleExecutable()) throw error
    // Bundlers would analyse an imported `createRequire`.
    return process.getBuiltinModule('module').createRequire(process.execPath)(specifier)
  }
}
