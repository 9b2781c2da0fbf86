import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'

const source = (name: string) => JSON.stringify(import.meta.resolve(`../../src/exit/${name}.ts`))

/** What an `exit` listener finds. `earlier` runs before the watch begins, and `last` just before the exit. */
function foundAtExit(
  earlier: string,
  last: string,
  flags: string[] = [],
  check = 'pendingWork(own)',
): string {
  const program = `
    import { spawn } from 'node:child_process'
    import { once } from 'node:events'
    import fs from 'node:fs'
    import { Worker } from 'node:worker_threads'
    import { pendingWork, watchPendingWork } from ${source('pending-work')}
    import { mayHaveThread } from ${source('threads')}
    const own = new Set()
    const thread = () => new Worker('setInterval(() => {}, 1000)', { eval: true })
    ${earlier}
    watchPendingWork()
    await new Promise(setImmediate)
    process.on('exit', () => fs.writeSync(1, ${check}))
    ${last}
    process.exit()`
  return execFileSync(process.execPath, [...flags, '--input-type=module', '--eval', program], {
    encoding: 'utf8',
  })
}

describe('the work that is pending at an exit', () => {
  const running = "const worker = thread(); await once(worker, 'online'); worker.unref()"
  const withoutProc = `
    fs.readdirSync = () => fs.statSync('/proc/none')
    ;(await import('node:module')).syncBuiltinESMExports()
    const probed = once(process, 'worker').then(([probe]) => once(probe, 'exit'))`
  const failingLists = (count: number) => `${running}
    const { readFileSync } = fs
    let failures = ${count}
    fs.readFileSync = (path, how) => readFileSync(/children$/.test(path) && failures-- > 0 ? '/proc/none' : path, how)
    ;(await import('node:module')).syncBuiltinESMExports()`
  for (const [title, earlier, last, expected] of [
    ['includes a child after unref()', "spawn('cat').unref()", '', 'a child process'],
    [
      'excludes what has ended',
      '',
      "await thread().terminate(); await once(spawn('true'), 'exit')",
      'no child process',
    ],
    ['includes a child beside a thread', running, "spawn('cat').unref()", 'a child process'],
    [
      'excludes a zombie beside a thread',
      running,
      "const { pid } = spawn('true'); while (!fs.readFileSync('/proc/' + pid + '/stat').includes(') Z'));",
      'no child process',
    ],
    ['is known if a thread ends during the search', failingLists(1), '', 'no child process'],
    ['is known if the kernel lists no children', failingLists(Infinity), '', 'no child process'],
    [
      'includes a child that the kernel does not list',
      failingLists(Infinity),
      "spawn('cat')",
      'a child process',
    ],
    ['is known without /proc if no thread runs', withoutProc, 'await probed', 'no child process'],
    ['is unknown without /proc beside a thread', withoutProc, running, 'unknown'],
    ['is unknown without /proc beside an earlier thread', running + withoutProc, '', 'unknown'],
    ['is unknown on another runtime', "process.versions.bun = '1'", '', 'unknown'],
    ['is unknown in Electron', "process.versions.electron = '40.1.0'", '', 'unknown'],
  ] as const) {
    it(title, () => assert.equal(foundAtExit(earlier, last), expected))
  }

  for (const [title, earlier, last, expected] of [
    ['an earlier thread after unref()', running, '', true],
    ['a thread that is still starting', '', 'thread()', true],
    [
      "a loader's thread",
      '',
      ";(await import('node:module')).register('data:text/javascript,')",
      true,
    ],
    ['our own thread', running, 'own.add(worker.threadId)', false],
    ['a thread that has ended', '', 'await thread().terminate()', false],
    ['an earlier thread that has ended', running, 'await worker.terminate()', false],
  ] as const) {
    it(`is found ${expected ? 'without' : 'in'} a report beside ${title}`, () => {
      assert.equal(foundAtExit(earlier, last, [], 'String(mayHaveThread(own))'), `${expected}`)
    })
  }

  it('is known under permissions that allow no threads', () => {
    assert.equal(foundAtExit('', '', ['--permission', '--allow-fs-read=*']), 'no child process')
  })
})
