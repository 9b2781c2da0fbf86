/** A PostgreSQL server of its own. As root, it runs as the user `postgres`, because PostgreSQL demands it. */
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { chownSync, existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { freePorts, Program } from '../zookeeper/support/programs.ts'

const versions = '/usr/lib/postgresql'

export async function startPostgres() {
  assert.ok(existsSync(versions), 'this test needs PostgreSQL; run: apt-get install postgresql')
  const bin = join(versions, `${Math.max(...readdirSync(versions).map(Number))}`, 'bin')
  const home = mkdtempSync(join(tmpdir(), 'quorate-postgres-'))
  const id = (flag: string) => Number(execFileSync('id', [flag, 'postgres'], { encoding: 'utf8' }))
  const user = process.getuid?.() === 0 ? { uid: id('-u'), gid: id('-g') } : undefined
  if (user) chownSync(home, user.uid, user.gid)
  const options = { cwd: home, ...user }
  const setUp = ['-D', 'data', '-U', 'postgres', '-A', 'trust', '--no-sync']
  execFileSync(join(bin, 'initdb'), setUp, options)
  const [port] = await freePorts(1)
  const flags = ['-D', 'data', '-h', '127.0.0.1', '-p', `${port}`, '-k', '', '-F']
  const server = new Program(join(bin, 'postgres'), flags, { LC_ALL: 'C' }, options)
  await server.line(/ready to accept connections/)
  return {
    url: `postgres://postgres@127.0.0.1:${port}/postgres`,
    async stop() {
      server.child.kill('SIGQUIT')
      await server.exitCode
      rmSync(home, { recursive: true })
    },
  }
}
