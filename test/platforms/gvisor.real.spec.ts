import assert from 'node:assert/strict'
import { release } from 'node:os'
import { startSandbox } from './gvisor.ts'
import { runsc } from './programs.ts'
import { itMovesALock, itRestartsFromDisk, itUsesAWorker, usePlatform } from './suite.ts'

describe('under gVisor', function () {
  before(function () {
    if (process.getuid?.() === 0) return
    console.log('Skipped, because the sandbox needs root')
    this.skip()
  })
  const platform = usePlatform(this, [runsc], startSandbox)

  it("runs on the sandbox's kernel", async () => {
    const system = await platform.launch({ cluster: 'unused' }).ask('system')
    assert.notEqual(system.release, release())
  })

  itMovesALock(platform, 'by crash evidence')
  itRestartsFromDisk(platform)
  itUsesAWorker(platform)
})
