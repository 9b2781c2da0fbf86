/** Refuses a deployed peer that lacks a host, a secret or a choice of storage, in one error. */
import { QuorateError } from '@quorate/kernel'
import { isLoopbackHost } from '../env/parsers.ts'
import type { PeerOptions } from '../options/peer-options.ts'

const needs = [
  {
    what: 'a host',
    isMet: ({ listen }: PeerOptions) => listen?.host !== undefined,
    comment:
      "This machine's address, or each machine starts its own cluster. If all peers run here, 127.0.0.1 without a port.",
    variable: ['QUORATE_LISTEN', '10.0.0.1:7400'],
    option: ['listen.host', "listen: { host: '10.0.0.1', port: 7400 }"],
  },
  {
    what: 'a secret',
    isMet: ({ secret }: PeerOptions) => secret !== undefined,
    comment:
      'The same on all peers. If the cluster runs without one: take a backup, stop all peers, start them with it, and restore the backup if the data was in memory.',
    variable: ['QUORATE_SECRET', '<the output of openssl rand -base64 32>'],
    option: ['secret', 'secret: process.env.QUORATE_SECRET'],
  },
  {
    what: 'a choice of storage',
    isMet: ({ storage }: PeerOptions) => storage !== undefined,
    comment:
      "A directory that lasts, or 'memory' if the keys may be lost when most peers stop. A running cluster in memory needs 'memory'.",
    variable: ['QUORATE_DATA', '/var/lib/quorate'],
    option: ['storage', "storage: '/var/lib/quorate'"],
  },
] as const

function listed(names: readonly string[]): string {
  return names.join(', ').replace(/, ([^,]*)$/, ' and $1')
}

/** `reason` is that of `whyDeployed`. The error speaks of variables if the peer reads them. */
export function requireNeeds(options: PeerOptions, reason: string, readsVariables: boolean): void {
  const missing = needs.filter(({ isMet }) => !isMet(options))
  if (missing.length === 0) return
  const names = missing.map((need) => need[readsVariables ? 'variable' : 'option'][0])
  const variables = listed(missing.map(({ variable }) => variable[0]))
  const lines = missing.flatMap(({ comment, variable, option }) =>
    readsVariables ? [`# ${comment}`, variable.join('=')] : [`// ${comment}`, `${option[1]},`],
  )
  const isOnLoopback = isLoopbackHost(options.listen?.host ?? 'localhost')
  const message = [
    `this peer is deployed, because ${reason}, so it needs ${listed(missing.map(({ what }) => what))}.`,
    readsVariables
      ? 'Set these variables, or check that they reach the process:'
      : `Pass these options, or add runAs: 'replica', which reads ${variables}:`,
    ...lines.map((line) => `  ${line}`),
    `On a developer's machine, ${isOnLoopback ? '' : 'listen on 127.0.0.1 and '}set NODE_ENV=development instead.`,
  ].join('\n')
  const data = {
    option: names[0],
    value: undefined,
    rule: 'set for a deployed peer',
    missing: names,
  }
  throw new QuorateError('ERR_QUORATE_OPTION', message, data)
}
