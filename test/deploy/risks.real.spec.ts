/**
 * The risks of a peer's own process and machine, with their real causes. Each set-up also runs a
 * peer with a risk of its own, which starts later: once that is told, a control needs no pause.
 */
import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { cpSync, globSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { trackProcess } from '@quorate/test-support/leftovers'
import { uniqueCluster } from '@quorate/test-support/peers'
import { until } from '@quorate/test-support/until'
import { mayMount } from '../integration/storage/small-disk.ts'

const program = fileURLToPath(new URL('risks-program.ts', import.meta.url))
const node = `${process.execPath} ${program}`
const limitMs = 60_000

describe('the risks of a deployed peer', function () {
  this.timeout(120_000)
  const running = []
  let folder = ''

  before(function () {
    if (!mayMount) this.skip()
  })
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'quorate-risks-'))
  })
  afterEach(async () => {
    await Promise.all(running.splice(0).map((one) => one.stop()))
    rmSync(folder, { recursive: true, force: true })
  })

  /** Runs the script as process 1 of a container, which has `disk` at /mnt. */
  function start(script, variables = {}, disk = mkdtempSync(join(folder, 'disk-'))) {
    const env = {
      ...process.env,
      PATH: `${dirname(process.execPath)}:${process.env.PATH}`,
      NODE_ENV: 'production',
      QUORATE_CLUSTER: uniqueCluster('risks'),
      QUORATE_LISTEN: '127.0.0.1',
      QUORATE_LAN: 'false',
      QUORATE_SECRET: 'known to every peer of this test',
      QUORATE_DATA: 'memory',
      ...variables,
    }
    const spaces = ['--pid', '--mount-proc', '--kill-child']
    const child = spawn(
      'unshare',
      [...spaces, 'sh', '-ec', `mount --bind ${disk} /mnt; ${script}`],
      { env },
    )
    trackProcess(child)
    let output = ''
    for (const stream of [child.stdout, child.stderr]) stream.on('data', (data) => (output += data))
    child.stdin.on('error', () => {})
    const closed = once(child, 'close')
    const prints = (pattern) =>
      until(
        `${script} prints ${pattern}`,
        () => {
          assert.equal(child.exitCode, null, output)
          return pattern.exec(output) ?? false
        },
        limitMs,
      )
    const stop = () => child.stdin.end() && closed
    const risks = async (expected = '') => {
      if (expected !== '') await prints(new RegExp(`risk ${expected}`))
      await prints(/the witness has told/)
      child.stdin.write('\n')
      const [, names] = await prints(/has \[(.*)\]/)
      return names
    }
    const one = { disk, prints, risks, stop, output: () => output }
    running.push(one)
    return one
  }

  /** Each row has a script, its variables and the risk that it has, if any. */
  async function check(rows) {
    const found = await Promise.all(
      rows.map(([script, variables, risk]) => start(script, variables).risks(risk)),
    )
    for (const [i, [, , risk]] of rows.entries()) {
      assert.equal(running[i].output().includes('refused: temporary'), risk === 'temporary-storage')
    }
    const labelled = (risks) => rows.map(([script], i) => [script, risks[i]])
    assert.deepEqual(labelled(found), labelled(rows.map(([, , risk = '']) => risk)))
  }

  it('include a directory that does not last, which is refused while it is new', async () => {
    const data = { QUORATE_DATA: '/mnt/data' }
    const emptyDir = '/mnt/volumes/kubernetes.io~empty-dir/data'
    // The sources and the built package may be on mounts of their own.
    const shared = [
      '/proc',
      '/dev',
      '/mnt',
      tmpdir(),
      fileURLToPath(new URL('../..', import.meta.url)),
    ]
    const inLayer = `mkdir /mnt/upper /mnt/work /mnt/root /mnt/volume
      mount -t overlay overlay -o lowerdir=/,upperdir=/mnt/upper,workdir=/mnt/work /mnt/root
      for path in ${shared.join(' ')}; do mkdir -p /mnt/root$path; mount --bind $path /mnt/root$path; done
      exec chroot /mnt/root ${node}`
    const tmpfs = 'mkdir "/mnt/a b"; mount -t tmpfs none "/mnt/a b"'
    await check([
      [`exec ${node}`, data],
      [inLayer, { QUORATE_DATA: '/mnt/volume/data' }],
      [inLayer, { QUORATE_DATA: '/srv/data' }, 'temporary-storage'],
      [
        `${tmpfs}; ln -s "/mnt/a b" /mnt/data; exec ${node}`,
        { ...data, QUORATE_WORKER: 'true' },
        'temporary-storage',
      ],
      [
        `mkdir -p ${emptyDir}; mount --bind ${emptyDir} /mnt; exec ${node}`,
        data,
        'temporary-storage',
      ],
      [
        `mount --bind /mnt /var/tmp; exec ${node}`,
        { QUORATE_DATA: '/var/tmp/data' },
        'temporary-storage',
      ],
      [
        `mount -t tmpfs none /mnt; mkdir /mnt/upper /mnt/work /mnt/data
        mount -t overlay overlay -o lowerdir=/etc,upperdir=/mnt/upper,workdir=/mnt/work /mnt/data; exec ${node}`,
        { QUORATE_DATA: '/mnt/data/new' },
        'temporary-storage',
      ],
      // A later mount hides the tmpfs.
      [
        `${tmpfs}; mkdir /mnt/top; mount --bind /mnt/top /mnt; exec ${node}`,
        { QUORATE_DATA: '/mnt/a b/data' },
      ],
    ])
  })

  it('include a launcher that keeps Node from draining', async () => {
    writeFileSync(
      join(folder, 'package.json'),
      JSON.stringify({ scripts: { start: `${node}; true` } }),
    )
    writeFileSync(join(folder, 'entry.sh'), `#!/bin/sh\n${node}\ntrue\n`, { mode: 0o755 })
    const bash = (name, text) => {
      writeFileSync(join(folder, name), `#!/bin/bash\n${text}\n`, { mode: 0o755 })
      return `exec ${folder}/${name}`
    }
    const npm = `npm start --silent --no-update-notifier --prefix ${folder}`
    await check([
      [`exec ${folder}/entry.sh`, {}, 'swallowed-sigterm'],
      [`exec ${npm}`, {}, 'swallowed-sigterm'],
      [`exec tini -g -- ${folder}/entry.sh`, {}, 'swallowed-sigterm'],
      [`cd ${folder}; exec dumb-init node --run start`, {}, 'swallowed-sigterm'],
      [bash('exit.sh', `trap 'echo ended' EXIT\n${node}`), {}, 'swallowed-sigterm'],
      [bash('term.sh', `trap 'kill $!; wait' TERM\n${node} <&0 &\nwait`)],
      [`exec dumb-init ${node}`],
      [`mount -t tmpfs none /proc; ${node}; true`],
    ])
  })

  it('include deleted files, and adopt after its one start', async () => {
    const variables = { QUORATE_DATA: '/mnt/data', QUORATE_CLUSTER: uniqueCluster('risks') }
    const other = () => start(`exec ${node}`, { QUORATE_DATA: '/mnt/data' })
    const [kept, deleted, logless] = [other(), other(), other()]
    const original = start(`exec ${node}`, variables)
    await Promise.all(running.map((one) => one.prints(/ready/)))
    rmSync(join(deleted.disk, 'data'), { recursive: true })
    for (const log of globSync(join(logless.disk, 'data/store/*.log'))) rmSync(log)

    await original.stop()
    const copy = join(folder, 'copy')
    mkdirSync(copy)
    cpSync(original.disk, copy, { recursive: true })
    const adopting = { ...variables, QUORATE_ADOPT: 'true', QUORATE_WORKER: 'true' }
    for (const risk of ['', 'adopt-left-set']) {
      const one = start(`exec ${node}`, adopting, copy)
      assert.equal(await one.risks(), risk)
      await one.stop()
    }

    for (const one of [deleted, logless]) await one.prints(/risk deleted-storage/)
    assert.equal(await kept.risks(), '')
  })

  it('include a clock that runs 8% fast, but not one of 1.9%', async () => {
    const [library] = globSync('/usr/lib/*/faketime/libfaketimeMT.so.1')
    assert.ok(library, 'install libfaketime')
    const pair = async (rate) => {
      const QUORATE_CLUSTER = uniqueCluster('risks')
      const leader = start(`exec ${node}`, { QUORATE_CLUSTER })
      const [, QUORATE_SEEDS] = await leader.prints(/ready at (.*)/)
      const faked = `env LD_PRELOAD=${library} FAKETIME='+0 x${rate}' FAKETIME_DISABLE_SHM=1`
      const variables = { QUORATE_CLUSTER, QUORATE_SEEDS, QUORATE_BOOTSTRAP: 'none' }
      await start(`exec ${faked} ${node}`, variables).prints(/ready/)
      return leader
    }
    const healthy = await pair(1.019)
    const fast = await pair(1.08)
    await fast.prints(/risk clock-speed: the clock of .* runs about \d% faster/)
    assert.equal(await healthy.risks(), '')
  })
})
