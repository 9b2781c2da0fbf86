import assert from 'node:assert/strict'
import { judgeAncestors } from '../../src/risks/signal-path.ts'

const statusOf = (caught, ignored = '0') => `SigIgn:\t${ignored}\nSigCgt:\t${caught}\n`
const program = (...words) => ({ cmdline: `${words.join('\0')}\0`, status: statusOf('10002') })
const shell = program('/bin/sh', '-c', 'node main.js')
const npm = { ...program('npm start'), status: statusOf('4002') }

const catching = (one) => ({ ...one, status: statusOf('4000') })
const bash = (text) => catching(program('bash', '-c', text))
const yarn = program('node', '/opt/yarn/bin/yarn.js', 'start')
const ofYarn = (version) => ({ env: { npm_config_user_agent: `yarn/${version} npm/? node/v24` } })
const pm2 = program('node', '/usr/bin/pm2-runtime', 'main.js')

/** The chain starts with the oldest ancestor. */
function findingsOf(chain, { env = {}, firstPid = 1, drainMs = 20_000 } = {}) {
  const ancestors = chain.map((one, i) => ({ ...one, pid: firstPid + i })).reverse()
  return judgeAncestors(ancestors, env, drainMs).map(({ name, fact }) => `${name}: ${fact}`)
}

describe('the path of SIGTERM', () => {
  const ofNpm = 'npm and a shell'
  for (const [what, chain, culprit, options] of [
    ['a shell', [shell], 'a shell'],
    ['an entry script without exec', [program('bash', '/entry.sh')], 'a shell'],
    ["npm's shell", [npm, shell], ofNpm],
    ['a shell behind docker-init', [program('/sbin/docker-init', '--', 'npm'), npm, shell], ofNpm],
    ['a shell behind tini -g', [program('tini', '-sg', '--', 'sh'), shell], 'a shell'],
    ['a shell behind dumb-init', [program('dumb-init', 'npm'), npm, shell], ofNpm],
    ['a shell behind catatonit', [program('catatonit', '--', 'npm'), npm, shell], ofNpm],
    ['a shell above an unknown program', [npm, shell, program('node', '/bin/tsx')], ofNpm],
    ['a shell above pm2', [shell, pm2], 'a shell'],
    [
      "pnpm's shell",
      [program('node', '/bin/pnpm.cjs', 'start'), shell],
      'pnpm and a shell',
      { env: { npm_config_user_agent: 'pnpm/10.1.0' } },
    ],
    ['a trap on EXIT', [bash("trap 'rm $file' EXIT; node main.js")], 'a shell'],
    ['Yarn 1', [yarn], 'Yarn 1', ofYarn('1.22.22')],
    ['node --run', [program('node', '--run', 'start')], 'node --run'],
  ]) {
    it(`ends at ${what}`, () => {
      const told = `swallowed-sigterm: the container starts Node through ${culprit}`
      assert.deepEqual(findingsOf(chain, options), [told])
    })
  }

  for (const [what, chain, options] of [
    ['Node as process 1', []],
    ['an init program', [program('dumb-init', 'node')]],
    ['npm whose shell has replaced itself', [npm]],
    [
      'a pnpm that waits for the group of its shell',
      [program('pnpm'), { ...shell, status: `${shell.status}NSpgid:\t2\n` }],
    ],
    ['a later Yarn', [yarn], ofYarn('4.9.0')],
    ['npm under systemd', [program('/sbin/init'), npm, shell]],
    ['a program with its own flag --run', [program('node', 'primary.js', '--run'), shell]],
    ['a trap, which may signal the group', [catching(shell), npm, shell]],
    ['a trap on TERM', [bash('trap stop EXIT SIGTERM; node main.js & wait')]],
    ['a trap on 15', [bash('trap stop 15; node main.js & wait')]],
    ['a trap on a variable', [bash('trap stop $signals; node main.js & wait')]],
    ['a script that loads another', [bash('. /traps.sh; node main.js & wait')]],
    ['a script that cannot be read', [program('tini'), catching(program('bash', '/entry.sh'))]],
    ['an interactive shell', [{ ...shell, status: statusOf('2', '4004') }]],
    ['docker exec', [shell], { firstPid: 40 }],
    ['a sandbox that shows no signals', [{ ...shell, status: 'Name:\tsh\n' }]],
  ]) {
    it(`is not known to end with ${what}`, () => assert.deepEqual(findingsOf(chain, options), []))
  }
})

describe("pm2's kill_timeout", () => {
  const daemon = [program('/sbin/init'), program('PM2 v6: God Daemon')]
  const fact = "pm2's kill_timeout of 1600 ms is below drainMs (20000)"

  it('is a risk by default', () => {
    const env = { pm_id: '0' }
    assert.deepEqual(findingsOf(daemon, { env }), [`short-grace-period: ${fact}`])
    assert.deepEqual(findingsOf([pm2], { env }), [`swallowed-sigterm: ${fact}`])
  })

  it('is no risk if the drain fits', () => {
    assert.deepEqual(findingsOf([pm2], { env: { pm_id: '0', kill_timeout: '20000' } }), [])
    assert.deepEqual(findingsOf(daemon, { env: { pm_id: '0' }, drainMs: 0 }), [])
  })
})
