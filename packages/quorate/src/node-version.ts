/** Fails with a clear message on an older Node, instead of an obscure error in a later module. */
const needed = 26
if (Number.parseInt(process.versions.node, 10) < needed) {
  throw new Error(`quorate needs Node ${needed} or newer, this is ${process.versions.node}`)
}
