/** Runs the `quorate` command as a process, against a cluster of peers in the test's process. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { commandFile } from '@quorate/test-support/command-file'
import { transport } from '@quorate/test-support/each-transport'
import { trackProcess } from '@quorate/test-support/leftovers'
import { until } from '@quorate/test-support/until'
import type { Peer } from 'quorate'

export function envOf(peer: Peer): NodeJS.ProcessEnv {
  return { QUORATE_CLUSTER: peer.inspect().cluster.name, QUORATE_SEEDS: peer.address }
}

export function start(env: NodeJS.ProcessEnv, args: readonly string[], input?: Uint8Array) {
  return launch(process.execPath, [commandFile, ...args], env, input)
}

/** Runs a shell script, in which `"$NODE" "$MAIN"` is the command. */
export function startScript(env: NodeJS.ProcessEnv, script: string) {
  return launch('sh', ['-c', script], { ...env, NODE: process.execPath, MAIN: commandFile })
}

/** Runs the command behind a prefix, such as one that enters a network namespace. */
export function startBehind(
  [file = '', ...prefix]: readonly string[],
  env: NodeJS.ProcessEnv,
  args: readonly string[],
) {
  return launch(file, [...prefix, process.execPath, commandFile, ...args], env)
}

function launch(file: string, args: readonly string[], env: NodeJS.ProcessEnv, input?: Uint8Array) {
  const shared = { QUORATE_LAN: 'false', QUORATE_TRANSPORT: transport, QUORATE_TIMEOUT: '20s' }
  const child = spawn(file, args, {
    env: { ...process.env, ...shared, ...env },
  })
  trackProcess(child)
  child.stdin.on('error', () => {}).end(input)
  const out: Buffer[] = []
  let stderr = ''
  child.stdout.on('data', (chunk) => out.push(chunk))
  child.stderr.on('data', (chunk) => {
    stderr += chunk
  })
  const done = once(child, 'close').then(([code]) => {
    const bytes = Buffer.concat(out)
    return { code: code as number | null, bytes, stdout: bytes.toString(), stderr }
  })
  const prints = (pattern: RegExp) =>
    until(
      `${args[1]} prints ${pattern}`,
      () => pattern.exec(Buffer.concat(out) + stderr) ?? false,
      30_000,
    )
  return { child, done, prints }
}

export function run(peer: Peer, ...args: string[]) {
  return start(envOf(peer), args).done
}
