import assert from 'node:assert/strict'
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { lock } from '@quorate/recipes'
import { bootstrapPeers, stopAll, uniqueCluster } from '@quorate/test-support/peers'
import { until } from '@quorate/test-support/until'
import type { Peer } from 'quorate'
import { envOf, start, startScript } from './run.ts'

const secret = 'the secret of the lock tests'

/** Prints each signal. After SIGTERM it works for longer than the default `--kill-after`. */
const worker = [
  process.execPath,
  '-e',
  `process.on('SIGHUP', () => console.log('hup'))
  process.on('SIGTERM', () => {
    console.log('term')
    setTimeout(() => { console.log('drained'); process.exit() }, 1500)
  })
  setInterval(() => {}, 1000)
  console.log('up')`,
]
const inScript = (command: readonly string[]) => ['sh', '-c', '"$@"; echo over', 'sh', ...command]

/** Lists a process that this test started, and its descendants. */
function treeOf(pid: number): number[] {
  const children = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').match(/\d+/g) ?? []
  return [pid, ...children.map(Number).flatMap(treeOf)]
}

describe('quorate lock in scripts and services', function () {
  this.timeout(60_000)
  let peer: Peer
  let env: NodeJS.ProcessEnv
  let folder: string
  const locked = (...args: string[]) => start(env, ['lock', ...args])

  before(async function () {
    if (process.platform !== 'linux') this.skip()
    peer = (await bootstrapPeers(1, { cluster: uniqueCluster('scripts'), secret }))[0] as Peer
    env = { ...envOf(peer), QUORATE_SECRET: secret }
    folder = mkdtempSync(join(tmpdir(), 'quorate-lock-'))
  })

  after(async () => {
    if (process.platform !== 'linux') return
    rmSync(folder, { recursive: true })
    await stopAll([peer])
  })

  it("runs a script without #!, with the caller's descriptors and without the secret", async () => {
    const script = 'echo "secret=$QUORATE_SECRET" >&3; echo piped >&7; ls /proc/$$/fd >&3'
    writeFileSync(join(folder, 'plain'), script, { mode: 0o755 })
    const line = `cd '${folder}'; "$NODE" "$MAIN" lock a -- ./plain 3>out 7>&1 | cat`
    const { stdout, stderr } = await startScript(env, line).done
    assert.equal(stdout + stderr, 'piped\n')
    const [first, ...open] = readFileSync(join(folder, 'out'), 'utf8').trim().split('\n')
    assert.equal(first, 'secret=')
    // The shell keeps descriptors of its own from 10 on.
    assert.deepEqual(
      open.filter((fd) => Number(fd) < 10),
      ['0', '1', '2', '3', '7'],
    )
  })

  it('refuses to wait for a lock that an enclosing command holds', async () => {
    const outer = (name: string) => `"$NODE" "$MAIN" lock ${name} --pass-secret --`
    const { code, stderr } = await startScript(env, `${['b', 'c', 'b'].map(outer).join(' ')} true`)
      .done
    assert.equal(code, 75)
    assert.match(stderr, /the lock b is held by an enclosing quorate lock/)
  })

  it('without a terminal, passes SIGHUP only to processes that handle it, as under nohup', async () => {
    const blocker = await lock(peer, 'd').acquire()
    const { child, prints, done } = locked('d', '--', ...inScript(worker))
    await until('it waits', async () => (await lock(peer, 'd').queue()).length === 2, 30_000)
    child.kill('SIGHUP')
    await blocker.release()
    await prints(/up/)
    child.kill('SIGHUP')
    await prints(/hup/)
    process.kill(treeOf(child.pid as number).at(-1) as number, 'SIGTERM')
    const { code, stdout } = await done
    assert.deepEqual([code, stdout], [0, 'up\nhup\nterm\ndrained\nover\n'])
  })

  it("lets a script's worker finish under the lock after one SIGTERM", async () => {
    const { child, prints, done } = locked('e', '--', ...inScript(worker))
    await prints(/up/)
    child.kill('SIGTERM')
    const { code, stdout } = await done
    assert.deepEqual([code, stdout], [143, 'up\nterm\ndrained\n'])
  })

  it('kills that worker after an explicit --kill-after', async () => {
    const stubborn = ['sh', '-c', 'trap "" TERM; echo up; sleep 25; echo survived']
    const { child, prints, done } = locked('f', '--kill-after', '0', '--', ...inScript(stubborn))
    await prints(/up/)
    child.kill('SIGTERM')
    const { code, stdout } = await done
    assert.deepEqual([code, stdout], [143, 'up\n'])
  })

  it('does not repeat a SIGTERM that every process of the service got', async () => {
    const { child, prints, done } = locked('g', '--', ...worker)
    await prints(/up/)
    for (const pid of treeOf(child.pid as number).slice(1)) process.kill(pid, 'SIGTERM')
    // The kernel would merge a second signal with one that is still pending.
    await prints(/term/)
    child.kill('SIGTERM')
    const { code, stdout } = await done
    assert.deepEqual([code, stdout], [0, 'up\nterm\ndrained\n'])
  })

  /** Runs a script in which `$QUORATE` is the id of `quorate`. */
  const knowing = (name: string, script: string) =>
    startScript(env, `QUORATE=$$ exec "$NODE" "$MAIN" lock ${name} -- sh -c '${script}'`)

  // `done` waits for stdout to close, and so for the end of `sleep`.
  it('leaves no program running if it is killed at the first instruction of that program', async () => {
    const { code } = await knowing('j', 'kill -KILL $QUORATE; exec env -i sleep 90').done
    assert.equal(code, null)
  })

  it('passes on a signal that arrives at the first instruction of the program', async () => {
    assert.equal((await knowing('k', 'kill -TERM $QUORATE; exec sleep 90').done).code, 143)
  })

  for (const [when, first] of [
    ['at the start', ''],
    ['later', 'sleep 0.5;'],
  ]) {
    it(`kills the program if the watchdog dies ${when}`, async () => {
      const script = `trap "" TERM; ${first} kill -KILL $PPID; sleep 90`
      const { code, stderr } = await locked('l', '--kill-after', '1h', '--', 'sh', '-c', script)
        .done
      assert.equal(code, 76)
      assert.match(stderr, /its watchdog process ended/)
    })
  }

  it('replaces a watchdog that died during the wait for the lock', async () => {
    const blocker = await lock(peer, 'm').acquire()
    const { child, done } = locked('m', '--', 'echo', 'ran')
    await until('it waits', async () => (await lock(peer, 'm').queue()).length === 2, 30_000)
    const watchdog = treeOf(child.pid as number).at(-1) as number
    process.kill(watchdog, 'SIGKILL')
    await until('the watchdog is gone', () => !existsSync(`/proc/${watchdog}`))
    await blocker.release()
    const { code, stdout } = await done
    assert.deepEqual([code, stdout], [0, 'ran\n'])
  })

  it('keeps its watchdog through the signals that a whole service may get', async () => {
    const script =
      'for one in HUP INT QUIT TERM USR1 USR2; do trap "" $one; kill -$one $PPID; done; sleep 0.3'
    const { code, stderr } = await locked('n', '--', 'sh', '-c', script).done
    assert.deepEqual([code, stderr], [0, ''])
  })

  it('passes on a signal that the program sends to its parent', async () => {
    assert.equal((await knowing('p', 'kill $PPID; exec sleep 90').done).code, 143)
  })

  it("does not pass on the watchdog's signal if it got that signal itself", async () => {
    // SIGUSR2 takes the same way later, so a repeated SIGTERM would arrive before it.
    const traps = 'trap "echo term" TERM; trap "exit 0" USR2'
    const signals = 'kill $PPID $QUORATE $$; sleep 0.5; kill -USR2 $PPID'
    const { code, stdout } = await knowing('q', `${traps}; ${signals}; while :; do sleep 1; done`)
      .done
    assert.deepEqual([code, stdout], [0, 'term\n'])
  })

  it('gives the program its input, and variables that a shell would drop', async () => {
    const program = `console.log(fs.readFileSync(0, 'utf8'), process.env['a.b'], process.send)`
    const args = ['lock', 'o', '--', process.execPath, '-e', program]
    const { stdout } = await start({ ...env, 'a.b': 'c' }, args, Buffer.from('input')).done
    assert.equal(stdout, 'input c undefined\n')
  })

  it('keeps the lock for --at-least after a short command, until a signal', async () => {
    const first = locked('h', '--try', '--at-least', '1h', '--', 'sh', '-c', 'echo ran; exit 3')
    await first.prints(/ran/)
    const second = await locked('h', '--try', '--at-least', '1h', '--', 'echo', 'ran').done
    assert.deepEqual([second.code, second.stdout], [75, ''])
    first.child.kill('SIGTERM')
    assert.equal((await first.done).code, 3)
  })

  it('releases the lock when --at-least has passed', async () => {
    assert.equal((await locked('i', '--at-least', '200ms', '--', 'true').done).code, 0)
    await until('it is free', async () => (await lock(peer, 'i').queue()).length === 0)
  })
})
