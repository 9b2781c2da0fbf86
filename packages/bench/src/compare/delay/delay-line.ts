/**
 * Delays and drops the packets between peers, by routing them through a tun device. Packets between
 * a client and its server are not affected. This changes routes and rules, so use it only after
 * `enterNamespace` has succeeded.
 */
import { execFileSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { compile } from '../systems/compile.ts'
import { Program } from '../systems/program.ts'

/** What the line does to each packet, in either direction. */
export interface Impairment {
  readonly delayMs: number
  readonly lossPercent: number
}

/** What the line has done since it started. */
export interface PacketCounts {
  readonly tcp: { readonly seen: number; readonly dropped: number }
  readonly udp: { readonly seen: number; readonly dropped: number }
  readonly meanDelayMs: number
  readonly maxDelayMs: number
}

export interface DelayLine {
  counts(): Promise<PacketCounts>
}

const source = fileURLToPath(new URL('delay-line.c', import.meta.url))
const device = 'delay'
const table = 100

/** Starts the delay line. Returns it, or a sentence that says what is missing. */
export function startDelayLine(directory: string, impairment: Impairment): DelayLine | string {
  const program = join(directory, 'delay-line')
  const missing = compile(source, program, 'c', 'gcc, libc6-dev')
  if (missing !== undefined) return missing
  ip([`tuntap add ${device} mode tun`, `link set ${device} mtu 65535 up`])
  // By default, the kernel drops a packet with loopback addresses on any other device.
  const settings = { accept_local: 1, route_localnet: 1, rp_filter: 0 }
  for (const [name, value] of Object.entries(settings)) {
    for (const scope of ['all', device]) {
      writeFileSync(`/proc/sys/net/ipv4/conf/${scope}/${name}`, String(value))
    }
  }
  ip([
    `route add 127.0.0.0/8 dev ${device} src 127.0.0.1 table ${table}`,
    // The rule for local addresses comes first by default, and no later rule would be asked.
    'rule add pref 100 lookup local',
    'rule del pref 0',
  ])
  const args = [device, String(impairment.delayMs * 1_000), String(impairment.lossPercent)]
  const log = join(directory, 'delay-line.log')
  const line = new Program('the delay line', [program, ...args], { log, isServer: false })
  return { counts: async () => (await line.ask('')) as unknown as PacketCounts }
}

/** Routes the packets to and from each `host:port` through the line while `measure` runs. */
export async function withDelay<T>(
  addresses: readonly string[],
  measure: () => Promise<T>,
): Promise<T> {
  const selectors = addresses.flatMap((address) => {
    const [host, port] = address.split(':')
    return [`to ${host} dport ${port}`, `from ${host} sport ${port}`]
  })
  // `iif lo` selects the packets that a process sends, and not those that the delay line returns.
  const rules = selectors.map((selector) => `pref 10 iif lo ${selector} lookup ${table}`)
  ip(rules.map((rule) => `rule add ${rule}`))
  try {
    return await measure()
  } finally {
    ip(rules.map((rule) => `rule del ${rule}`))
  }
}

function ip(commands: readonly string[]): void {
  execFileSync('ip', ['-batch', '-'], { input: `${commands.join('\n')}\n` })
}
