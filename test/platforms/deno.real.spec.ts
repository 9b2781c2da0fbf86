import assert from 'node:assert/strict'
import { describeTheLockCommand } from './lock-command.ts'
import { deno } from './programs.ts'
import { homeIn } from './project.ts'
import {
  itJoinsNode,
  itMovesALock,
  itRestartsFromDisk,
  itUsesAWorker,
  usePlatform,
} from './suite.ts'
import versions from './versions.json' with { type: 'json' }

describe('on Deno', function () {
  const platform = usePlatform(this, [deno], (project) => ({
    project,
    runtime: [deno.file, 'run', '--allow-all', '--cached-only'],
    env: { ...homeIn(project), DENO_NO_UPDATE_CHECK: '1' },
  }))

  it('runs the pinned version', async () => {
    const system = await platform.launch({ cluster: 'unused' }).ask('system')
    assert.equal(system.versions.deno, versions.deno)
  })

  itMovesALock(platform, 'by crash evidence')
  itRestartsFromDisk(platform)
  itUsesAWorker(platform)
  itJoinsNode(platform)
  describeTheLockCommand(platform)
})
