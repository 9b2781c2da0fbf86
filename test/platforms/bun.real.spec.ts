import assert from 'node:assert/strict'
import { describeTheLockCommand } from './lock-command.ts'
import { bun } from './programs.ts'
import { homeIn } from './project.ts'
import {
  itJoinsNode,
  itMovesALock,
  itRestartsFromDisk,
  itUsesAWorker,
  usePlatform,
} from './suite.ts'
import versions from './versions.json' with { type: 'json' }

describe('on Bun', function () {
  const platform = usePlatform(this, [bun], (project) => ({
    project,
    runtime: [bun.file, '--no-install'],
    // DO_NOT_TRACK turns off the upload of crash reports.
    env: { ...homeIn(project), DO_NOT_TRACK: '1' },
  }))

  it('runs the pinned version', async () => {
    const system = await platform.launch({ cluster: 'unused' }).ask('system')
    assert.equal(system.versions.bun, versions.bun)
  })

  itMovesALock(platform, 'by crash evidence')
  itRestartsFromDisk(platform)
  itUsesAWorker(platform)
  itJoinsNode(platform)
  describeTheLockCommand(platform)
})
