/** Three network namespaces on a switch, in which no peer trusts another's refusals. */
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { Lan } from '@quorate/test-support/net/lan'
import { nameOfRun } from '@quorate/test-support/net/namespaces'

let hosts: Promise<Lan> | undefined

/** The first call makes them. A helper removes them when this process ends. */
export function sharedHosts(): Promise<Lan> {
  hosts ??= makeHosts()
  return hosts
}

async function makeHosts(): Promise<Lan> {
  const cleaner = fork(new URL(import.meta.resolve('@quorate/test-support/net/cleanup')))
  await once(cleaner, 'message')
  return new Lan(3, { run: nameOfRun(cleaner.pid ?? 0) })
}
