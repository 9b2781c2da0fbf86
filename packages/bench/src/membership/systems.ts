/**
 * The compared systems: Debian's serf, and Quorate with LAN defaults and with serf's probe
 * interval.
 */
import process from 'node:process'
import { builtProgram } from '@quorate/tools/built-program'
import type { PeerOptions } from 'quorate'
import { addressOf, type MemberReport, nameOf, type System } from './group.ts'

const port = 7_946
const seeds = [1, 2].map((number) => `${addressOf(number)}:${port}`)
const peerProgram = await builtProgram(new URL('member.ts', import.meta.url))
const aloneProgram = await builtProgram(new URL('member-alone.ts', import.meta.url))

/** Serf uses memberlist's LAN timing. It probes once a second, and has no setting for that. */
const serf: System = {
  label: 'serf, LAN profile',
  command: (number) => [
    'serf',
    'agent',
    `-node=${nameOf(number)}`,
    `-bind=${addressOf(number)}:${port}`,
    `-rpc-addr=${addressOf(number)}:7373`,
    '-profile=lan',
    '-log-level=info',
    // After a restart, the first member finds the others through the second.
    `-retry-join=${addressOf(number === 1 ? 2 : 1)}:${port}`,
    '-retry-interval=1s',
  ],
  read: (line) => {
    const [, event, about] = /serf: EventMember(Join|Failed): (\S+)/.exec(line) ?? []
    if (about === undefined) return undefined
    return { word: event === 'Join' ? 'alive' : 'dead', about }
  },
}

function quorate(label: string, timing: NonNullable<PeerOptions['timing']>): System {
  return {
    label,
    command: (number) => {
      const options: PeerOptions = {
        cluster: 'bench',
        name: nameOf(number),
        listen: { host: addressOf(number), port },
        discovery: { lan: false, seeds },
        timing,
        // The first five members are voters. Later and restarted members only join.
        ...(number <= voters ? { bootstrap: { expect: voters } } : {}),
      }
      return [process.execPath, peerProgram, JSON.stringify(options)]
    },
    read: readLine,
  }
}

/** Runs only membership, as serf does, without the protocols that build on it. */
const alone: System = {
  label: 'quorate, membership alone',
  isIdle: true,
  command: (n) => [process.execPath, aloneProgram, nameOf(n), addressOf(n), String(port), ...seeds],
  read: readLine,
}

function readLine(line: string): MemberReport | undefined {
  const [word, about] = line.split(' ')
  if (about === undefined || (word !== 'alive' && word !== 'dead')) return undefined
  return { word, about }
}

const voters = 5

export const systems: readonly System[] = [
  serf,
  quorate('quorate, LAN defaults', 'lan'),
  quorate('quorate, probing as rarely as serf', { probeIntervalMs: 1_000 }),
  alone,
]
