/** Rewrites the `import()` calls of a bundled file for the tools that applications pass it through. */

/**
 * Moves the name in each `import("name")` of an optional package into a variable. An application's
 * bundler follows a literal name, and then fails if the package is missing or has a binary.
 */
export function hiddenFromBundlers(text: string, optional: readonly string[]): string {
  return optional.reduce((result, name) => {
    const literal = `import(${JSON.stringify(name)})`
    if (!result.includes(literal)) return result
    const variable = `optional_${name.replaceAll(/\W/g, '_')}`
    const hidden = `import(/* webpackIgnore: true */ /* @vite-ignore */ ${variable})`
    return `var ${variable} = "${name}";\n${result.replaceAll(literal, hidden)}`
  }, text)
}

/** `module` exists only if a tool has converted the file to CommonJS. */
const requiredInstead = `
function requiredInstead(path, error) {
  try {
    return module.require(path);
  } catch {
    throw error;
  }
}
`

/**
 * Makes the imports of the package's own files and of Node's modules work wherever a static one does:
 *
 * - Jest refuses `import()` unless Node has a flag, so a file that is converted to CommonJS for Jest
 *   falls back on `require`.
 * - webpack would emit further files, which a deployment that copies one bundle would lack.
 */
export function loadableEverywhere(text: string): string {
  const rewritten = text.replace(
    /\bimport\(("(?:\.\.?\/|node:)[^"]+")\)/g,
    'import(/* webpackMode: "eager" */ $1).catch((error) => requiredInstead($1, error))',
  )
  return rewritten === text ? text : rewritten + requiredInstead
}
