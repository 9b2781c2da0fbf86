/** `quorate doctor` warns of failed and paused jobs, and a shell can run the commands that it prints. */
import assert from 'node:assert/strict'
import { queue, scheduleStatus } from '@quorate/recipes'
import { commandFile } from '@quorate/test-support/command-file'
import { bootstrapPeers, stopAll, uniqueCluster } from '@quorate/test-support/peers'
import { until } from '@quorate/test-support/until'
import type { Peer } from 'quorate'
import { run, start, startBehind } from '../command/run.ts'
import { failItems, failOnce } from '../dashboard/jobs-fixture.ts'
import { ofLoad } from './doctor.ts'

const logger = { debug() {}, info() {}, warn() {}, error() {} }
const queues = ['mail', `it's "new" $(exit 9) \`a\` \\ * !`, '--json', 'é\x1b[2J\u202e\n']
const schedule = '-night report'
const skip = `tolerance,${ofLoad}`

describe('quorate doctor beside failed and paused jobs', function () {
  this.timeout(120_000)
  let peers: Peer[]
  let peer: Peer

  before(async () => {
    const timing = { sessionTimeoutMs: 20_000 }
    peers = await bootstrapPeers(1, { cluster: uniqueCluster('failures'), logger, timing })
    peer = peers[0]
    for (const name of queues) await failItems(peer, name, ['a', 'b'], 'refused\n\x1b[2J')
    await failOnce(peer, schedule, 'no database')
    await queue(peer, 'held up').text.put('a')
    for (const name of ['held up', 'empty']) await queue(peer, name).pause()
  })
  after(() => stopAll(peers))

  it('hides the failures for --skip jobs, and the pause for --skip queues', async () => {
    const warned = async (more) => {
      const { code, stdout } = await run(peer, 'doctor', '--json', '--skip', `${skip},${more}`)
      const { status, warnings } = JSON.parse(stdout)
      assert.deepEqual([code, status], [0, 'ok'])
      for (const { command } of warnings) assert.doesNotMatch(command, /--cluster|--skip/)
      return warnings.map((one) => one.queue ?? one.schedule).sort()
    }
    assert.deepEqual(await Promise.all(['jobs', 'queues'].map(warned)), [
      ['held up'],
      [...queues, schedule].sort(),
    ])
  })

  it('prints commands that work as printed, with its own flags and any name', async () => {
    const flags = ['-c', peer.inspect().cluster.name, `--seeds=${peer.address}`, '--no-lan']
    const words = ['doctor', ...flags, '--skip', skip]
    const { code, stdout } = await start({ npm_command: undefined }, words).done
    assert.equal(code, 0)
    assert.match(stdout, /mail has 2 failed items; the newest failed \d+s ago: .*refused\\n\\u001b/)
    assert.match(stdout, /^Found no problem and 6 warnings/m)
    assert.doesNotMatch(stdout, /no worker|[^\n\P{Cc}]|\p{Bidi_Control}/u)
    const commands = stdout.split('\n').filter((line) => /^ +quorate /.test(line))
    const script = ['set -e', 'quorate() { "$0" "$MAIN" "$@"; }', ...commands].join('\n')
    const shell = await startBehind(['bash', '-c', script], { MAIN: commandFile }, []).done
    assert.equal(shell.code, 0, shell.stderr)
    for (const name of queues) assert.equal((await queue(peer, name).counts()).waiting, 2, name)
    assert.ok(await queue(peer, 'held up').tryTake())
    await until('it has run', () => scheduleStatus(peer, schedule).history.length === 2)
  })

  it('starts its commands with npx if npm has started it', async () => {
    await failItems(peer, 'other', ['a'], 'refused')
    const flags = ['--cluster', peer.inspect().cluster.name, '--seeds', peer.address]
    const words = ['doctor', '--json', ...flags, '--skip', `${skip},queues`]
    const { stdout } = await start({ npm_command: 'exec' }, words).done
    assert.deepEqual(
      JSON.parse(stdout).warnings.map(({ command }) => command),
      [`npx quorate queues other --retry-all ${flags.join(' ')}`],
    )
  })
})
