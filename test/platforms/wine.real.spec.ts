import assert from 'node:assert/strict'
import { describeTheCommand } from './command.ts'
import { windowsNode, wine } from './programs.ts'
import {
  itJoinsNode,
  itMovesALock,
  itRestartsFromDisk,
  itUsesAWorker,
  usePlatform,
} from './suite.ts'
import { startWine } from './wine.ts'

describe("on Windows' Node under Wine", function () {
  const platform = usePlatform(this, [wine, windowsNode], startWine)

  it('runs as on Windows', async () => {
    const system = await platform.launch({ cluster: 'unused' }).ask('system')
    assert.equal(system.platform, 'win32')
  })

  // Wine passes on Linux's refusals. Windows gives no evidence, so the test turns it off.
  itMovesALock(platform, 'by timeout', { crashEvidence: 'off' })
  itRestartsFromDisk(platform)
  itUsesAWorker(platform)
  itJoinsNode(platform)
  describeTheCommand(platform)
})
