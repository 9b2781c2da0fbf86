/**
 * Gives a job Linux namespaces of its own.
 *
 * - Network: another job cannot take a port that a killed peer has freed, which would spoil the
 *   evidence of its crash, or answer its multicast queries.
 * - Processes and mounts: the kernel removes all of them when the job ends, however it ends.
 */
import { spawnSync } from 'node:child_process'

const setUp = [
  // Like a machine on a LAN, the job has loopback and one interface. That interface leads nowhere.
  'ip link set lo up',
  'ip link add eth0 type veth peer name end0',
  'ip address add 10.76.0.2/24 dev eth0',
  'ip link set end0 up',
  'ip link set eth0 up',
  'ip route add default dev eth0',
  // The job's hosts are named by process id, which is unique only within the job.
  'mkdir -p /run/netns',
  'mount -t tmpfs quorate-test /run/netns',
]

/**
 * The final `exit` keeps the shell as process 1, which reaps orphans. Without the trap, every deployed
 * peer of a test would tell of the risk `swallowed-sigterm`.
 */
const script = `${setUp.join('; ')}; trap : TERM; "$@"; exit`
const args = ['--net', '--pid', '--mount-proc', '--kill-child', 'sh', '-ec', script, 'sh']

/** Returns the words to put before a command. There are none unless the user is root on Linux. */
export function isolationPrefix(): readonly string[] {
  const { status } = spawnSync('unshare', [...args, 'true'], { stdio: 'ignore' })
  return status === 0 ? ['unshare', ...args] : []
}
