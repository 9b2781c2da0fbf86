/**
 * Gives a job a network namespace of its own. Another job then cannot take a port that a killed
 * peer has freed, which would spoil the evidence of its crash, or answer its multicast queries.
 */
import { spawnSync } from 'node:child_process'

/** Like a machine on a LAN, the namespace has loopback and one interface. That leads nowhere. */
const setUp = [
  'ip link set lo up',
  'ip link add eth0 type veth peer name end0',
  'ip address add 10.76.0.2/24 dev eth0',
  'ip link set end0 up',
  'ip link set eth0 up',
  'ip route add default dev eth0',
]
const args = ['--net', 'sh', '-ec', `${setUp.join('; ')}; exec "$@"`, 'sh']

/** Returns the words to put before a command. There are none unless the user is root on Linux. */
export function isolationPrefix(): readonly string[] {
  const { status } = spawnSync('unshare', [...args, 'true'], { stdio: 'ignore' })
  return status === 0 ? ['unshare', ...args] : []
}
