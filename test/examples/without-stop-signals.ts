/** A preload that imitates Windows, where sending SIGSTOP or SIGCONT throws. */
import { ChildProcess } from 'node:child_process'
import { tmpdir } from 'node:os'
import { transform } from 'esbuild'

// esbuild chooses its binary by the platform, so start it first.
await transform('')
// On Windows, `tmpdir()` reads this variable.
process.env.TEMP = tmpdir()
Object.defineProperty(process, 'platform', { value: 'win32' })

const { kill } = ChildProcess.prototype
ChildProcess.prototype.kill = function (signal) {
  if (signal === 'SIGSTOP' || signal === 'SIGCONT') throw new TypeError(`Unknown signal: ${signal}`)
  return kill.call(this, signal)
}
