import { execFile } from 'node:child_process'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { timeScale } from '@quorate/test-support/until'

const run = promisify(execFile)
const program = join(import.meta.dirname, 'async-context-program.ts')
const limitMs = 40_000 * timeScale

const implementations = { 'context frames': [], 'async hooks': ['--no-async-context-frame'] }

describe('a peer that is used by requests with AsyncLocalStorage stores', function () {
  this.timeout(2 * limitMs)

  for (const [implementation, flags] of Object.entries(implementations)) {
    for (const thread of ['main', 'worker']) {
      it(`neither retains a store nor calls back in one (${implementation}, ${thread} thread)`, async () => {
        const args = ['--expose-gc', ...flags, program, thread]
        // Rejects with the program's failed assertion, or when the program does not end by itself.
        await run(process.execPath, args, { timeout: limitMs, killSignal: 'SIGKILL' })
      })
    }
  }
})
