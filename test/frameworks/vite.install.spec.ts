import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { uniqueCluster } from '@quorate/test-support/peers'
import { exampleStarter } from '../examples/example-process.ts'
import { installBeside } from './project.ts'

/** Loads `jobs.js`, edits it when its job has run, and loads it again. */
const server = `
const { writeFileSync } = await import('node:fs')
const { createServer } = await import(${JSON.stringify('vite')})
const root = import.meta.dirname
const server = { middlewareMode: true, ws: false, watch: null }
const vite = await createServer({ root, server, appType: 'custom', logLevel: 'error' })
for (const version of [1, 2, 3]) {
  const ran = new Promise((resolve) => { globalThis.ran = resolve })
  writeFileSync(root + '/version.js', 'export const version = ' + version)
  vite.moduleGraph.invalidateAll()
  const { peer } = await vite.ssrLoadModule('/jobs.js')
  console.log('ran', await ran, 'members', peer.members.list().length)
}
console.log('done')
`

const jobs = (create: string) => `
const { ${create} } = await import('quorate')
const { scheduler } = await import('quorate/recipes')
const { version } = await import(${JSON.stringify('./version.js')})
export const peer = await ${create}({ cluster: '${uniqueCluster('vite')}', bootstrap: 'auto' })
await peer.ready()
scheduler(peer, 'report', { schedule: '* * * * * *', run: () => globalThis.ran(version) })
`

describe("Vite's server loader", function () {
  this.timeout(600_000)
  const start = exampleStarter()
  let project: string

  before(async () => {
    project = await installBeside('vite@8.4.6')
    writeFileSync(join(project, 'server.js'), server)
  })

  it('keeps one shared peer, which runs the edited job', async () => {
    writeFileSync(join(project, 'jobs.js'), jobs('sharedPeer'))
    const app = start(join(project, 'server.js'))
    await app.prints('done\n')
    assert.equal(app.output, 'ran 1 members 1\nran 2 members 1\nran 3 members 1\ndone\n')
  })

  it('gets a warning when a reload calls createPeer again', async () => {
    writeFileSync(join(project, 'jobs.js'), jobs('createPeer'))
    await start(join(project, 'server.js')).prints(/already has a peer .* use sharedPeer/)
  })
})
