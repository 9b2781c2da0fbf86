/** A PostgreSQL server of its own, with a PgBouncer. As root, they run as the user `postgres`, because both demand it. */
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { chownSync, existsSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { freePorts, Program } from '../zookeeper/support/programs.ts'

const versions = '/usr/lib/postgresql'
const pgbouncer = '/usr/sbin/pgbouncer'

export async function startPostgres() {
  const needs =
    'this test needs PostgreSQL and PgBouncer; run: apt-get install postgresql pgbouncer'
  assert.ok(existsSync(versions) && existsSync(pgbouncer), needs)
  const bin = join(versions, `${Math.max(...readdirSync(versions).map(Number))}`, 'bin')
  const home = mkdtempSync(join(tmpdir(), 'quorate-postgres-'))
  const id = (flag: string) => Number(execFileSync('id', [flag, 'postgres'], { encoding: 'utf8' }))
  const user = process.getuid?.() === 0 ? { uid: id('-u'), gid: id('-g') } : undefined
  if (user) chownSync(home, user.uid, user.gid)
  const options = { cwd: home, ...user }
  const setUp = ['-D', 'data', '-U', 'postgres', '-A', 'trust', '--no-sync']
  execFileSync(join(bin, 'initdb'), setUp, options)
  const [port, pooledPort] = await freePorts(2)
  const flags = ['-D', 'data', '-h', '127.0.0.1', '-p', `${port}`, '-k', '', '-F']
  const server = new Program(join(bin, 'postgres'), flags, { LC_ALL: 'C' }, options)
  await server.line(/ready to accept connections/)
  writeFileSync(join(home, 'users'), '"postgres" ""\n')
  const settings = `[databases]
* = host=127.0.0.1 port=${port}
[pgbouncer]
listen_addr = 127.0.0.1
listen_port = ${pooledPort}
unix_socket_dir =
auth_type = trust
auth_file = users
pool_mode = transaction
`
  writeFileSync(join(home, 'pgbouncer.ini'), settings)
  const pooler = new Program(pgbouncer, ['pgbouncer.ini'], {}, options)
  await pooler.line(/process up/)
  return {
    pooledUrl: `postgres://postgres@127.0.0.1:${pooledPort}/postgres`,
    url: `postgres://postgres@127.0.0.1:${port}/postgres`,
    async stop() {
      await pooler.kill()
      server.child.kill('SIGQUIT')
      await server.exitCode
      rmSync(home, { recursive: true })
    },
  }
}
