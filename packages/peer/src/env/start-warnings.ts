/**
 * The warnings of `createPeer` about its options. One is for a deployed program whose variables never
 * arrived. Only `createPeer` can tell, because the code may name the host itself.
 * So `optionsFromEnv` records here that the process has called it.
 */
import { processWide } from '../async/process-wide.ts'
import { likelyMistakes, type Mistake } from '../options/likely-mistakes.ts'
import type { PeerOptions } from '../options/peer-options.ts'
import { stderrLogger } from '../reporting/stderr-logger.ts'
import { type Environment, secretNames } from './variables.ts'

/** Without a port, the processes of pm2 and `node:cluster` each get their own. */
export const oneMachineAdvice =
  'to run all peers on one machine, set QUORATE_LISTEN=127.0.0.1 without a port'

const lastRead = processWide('environment', () => ({ isDeployed: false, hasSecret: false }))

export function recordRead(env: Environment): void {
  lastRead.hasSecret = secretNames.some((name) => env[name])
  lastRead.isDeployed = [env, process.env].some(isProduction)
}

/** A pod counts too. */
export function isProduction(env: Environment): boolean {
  return env.NODE_ENV?.trim() === 'production' || Boolean(env.KUBERNETES_SERVICE_HOST)
}

/**
 * Returns the warnings about the final options of a peer. `missingHost` is for a process warning
 * even with a logger, whose level may be another variable that never arrived.
 */
export function startWarnings(options: PeerOptions): {
  readonly missingHost: string | undefined
  readonly mistakes: readonly Mistake[]
} {
  const lacksHost = lastRead.isDeployed && options.listen?.host === undefined
  const missingHost = lacksHost
    ? `QUORATE_LISTEN names no host, so this peer listens on 127.0.0.1, and each machine or pod has a separate cluster with its own locks. Check that the variables reach the process (a shell needs export, and an env file UTF-8); ${oneMachineAdvice}`
    : undefined
  const isRepeated = ({ option, isLeftover }: Mistake) =>
    option === 'listen.host'
      ? lacksHost && (options.logger ?? stderrLogger) === stderrLogger
      : isLeftover && lastRead.hasSecret
  const mistakes = likelyMistakes(options, process.env).filter((one) => !isRepeated(one))
  return { missingHost, mistakes }
}
