/** Starts clusters of holders, each on a network of its own. */
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { Lan } from '@quorate/test-support/net/lan'
import { nameOfRun, unsupportedReason } from '@quorate/test-support/net/namespaces'
import { installedProgram } from '@quorate/tools/built-program'
import { type Choices, Holders } from './holders.ts'

export interface Networks {
  start(peers: number, choices: Choices): Holders
  /** Removes the networks. The end of this process does that too. */
  close(): void
}

/** Exits if this machine cannot make network namespaces. */
export async function openNetworks(): Promise<Networks> {
  const reason = unsupportedReason()
  if (reason !== undefined) {
    console.error(`The benchmark cannot run here: ${reason}`)
    process.exit(2)
  }
  const program = await installedProgram(new URL('holder.ts', import.meta.url))
  const cleaner = fork(new URL(import.meta.resolve('@quorate/test-support/net/cleanup')))
  await once(cleaner, 'message')
  const run = nameOfRun(cleaner.pid ?? 0)
  return {
    start: (peers, choices) => new Holders(program, new Lan(peers, { run }), choices),
    close: () => cleaner.disconnect(),
  }
}
