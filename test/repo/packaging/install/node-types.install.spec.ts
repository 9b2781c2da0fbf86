/** Needs the registry: an application has its own copy of `@types/node`. */
import { cpSync } from 'node:fs'
import { join } from 'node:path'
import { root } from '@quorate/tools/root.js'
import { copySinglePackage } from '@quorate/tools/testing/shared-build'
import { Application } from '../application.ts'
import { npm } from './package-managers.ts'

describe('The declarations of every entry point, without skipLibCheck', function () {
  this.timeout(180_000)

  it('compile with @types/node 26', async () => {
    const application = new Application()
    try {
      await npm(['install', '--no-audit', '@types/node@26'], { cwd: application.folder })
      const installed = join(application.folder, 'node_modules/quorate')
      cpSync(join(root, 'package.json'), join(installed, 'package.json'))
      await copySinglePackage(installed)
      await application.assertHasTypes(application.folder)
    } finally {
      application.remove()
    }
  })
})
