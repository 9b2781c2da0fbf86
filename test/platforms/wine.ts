/** Windows' Node in a Wine prefix of its own. */
import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { windowsNode, wine } from './programs.ts'
import { homeIn } from './project.ts'
import type { System } from './system.ts'

export async function startWine(project: string): Promise<System> {
  const prefix = join(project, 'wine')
  mkdirSync(prefix)
  const env = {
    ...homeIn(project),
    LANG: 'C.UTF-8',
    WINEPREFIX: prefix,
    WINEDEBUG: '-all',
    // The package refuses this Node's real version.
    NODE_OPTIONS: `--import=data:text/javascript,Object.defineProperty(process.versions,'node',{value:'26.0.0'})`,
    // Without these, Wine offers to download Mono and Gecko, and writes desktop menus.
    WINEDLLOVERRIDES: 'mscoree,mshtml,winemenubuilder.exe=',
  }
  /** Wine's services would inherit a pipe and keep it open, so the output is ignored. */
  const run = async (file: string, ...args: string[]): Promise<number | null> => {
    const [code] = await once(spawn(file, args, { env, cwd: project, stdio: 'ignore' }), 'exit')
    return code
  }
  /** Both calls reach only the server of this prefix, which ends the prefix's processes. */
  const stop = async (): Promise<void> => {
    // This one fails if the server has ended by itself.
    await run('wineserver', '--kill')
    assert.equal(await run('wineserver', '--wait'), 0)
  }
  // The server outlasts the pauses between tests, and ends by itself if this process is killed.
  assert.equal(await run('wineserver', '--persistent=60'), 0)
  // The first program fills the prefix. Wine 8 claims to be Windows 7, which Node refuses.
  const setting = ['HKCU\\Software\\Wine', '/v', 'Version', '/d', 'win10', '/f']
  const code = await run(wine.file, 'reg', 'add', ...setting)
  if (code !== 0) {
    await stop()
    throw new Error(`cannot create the Wine prefix: wine ended with code ${code}`)
  }
  return { project, runtime: [wine.file, windowsNode.file], env, stop }
}
