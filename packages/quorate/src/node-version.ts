/** Fails with a clear message on an older Node, instead of a syntax error in a later module. */
const needed = '22.15'
const [major = 0, minor = 0] = process.versions.node.split('.').map(Number)
if (major < 22 || (major === 22 && minor < 15)) {
  throw new Error(`quorate needs Node ${needed} or newer, this is ${process.versions.node}`)
}
