/**
 * The entry to the network stack, which is loaded here and not with the package. A thread that opens
 * no ports, such as the main thread of a peer with `worker: true`, never pays for it.
 *
 * A module that is loaded here must not keep an `Error` at its top level. That error's stack would
 * retain the functions of the first caller, and with them the data of its request.
 */
import { QuorateError, withoutSecrets } from '@quorate/kernel'
import { requireFreeDescriptors } from './free-descriptors.ts'
import { bindError } from './net/bind-error.ts'
import { awaitLanAddress, lanPollMs } from './net/lan-wait.ts'
import { type PortsOptions, resolveOptions } from './options.ts'
import type { RuntimePorts } from './runtime-ports.ts'
import { delay } from './time/real-time.ts'

/** Enough to load the built files, which Node may read at the same time. */
const minFreeDescriptors = 3

/** DHCP may replace an address while the storage opens, and a new one may not be usable at once. */
const lanAttempts = 40

let stack: typeof import('./open-socket-ports.ts') | undefined

/**
 * Opens the storage, binds the sockets, and creates or loads the identity. No input is delivered
 * and discovery does not start before `open`. During `pm2 reload`, it first waits for the old
 * process to release the directory and the port. With the host `lan`, it waits for a network.
 *
 * On failure nothing is left open, so a retry is safe. Throws a `QuorateError` with one of these
 * codes:
 * - ERR_QUORATE_OPTION: an option is invalid.
 * - ERR_QUORATE_STORAGE: this peer cannot use the directory.
 * - ERR_QUORATE_ADDRESS_IN_USE: a port is taken.
 * - ERR_QUORATE_ADDRESS_UNAVAILABLE: the address cannot be bound, or the name in `advertise` does
 *   not resolve.
 * - ERR_QUORATE_TRANSPORT_UNAVAILABLE: the QUIC package is not installed.
 * - ERR_QUORATE_KUBERNETES: this process is not in a pod, or may not list pods.
 */
export async function openPorts(options: PortsOptions): Promise<RuntimePorts> {
  try {
    const checked = resolveOptions(options)
    if (stack === undefined) {
      await refuseWithoutDescriptors(checked)
      stack = await import('./open-socket-ports.ts')
    }
    const open = stack.openSocketPorts
    return await (checked.onLan === undefined ? open(checked) : openOnLan(checked, open))
  } catch (error) {
    throw withoutSecrets(error, options?.secret)
  }
}

/** With the host `lan`, does the waiting of `openPorts` in advance, so that a signal can end it. */
export async function awaitNetwork(options: PortsOptions, signal?: AbortSignal): Promise<void> {
  try {
    if (options.listen.host === 'lan') await awaitLanAddress(resolveOptions(options), signal)
  } catch (error) {
    throw withoutSecrets(error, options.secret)
  }
}

async function openOnLan(options: PortsOptions, open: typeof openPorts): Promise<RuntimePorts> {
  for (let attempt = 1; ; attempt++) {
    const listen = { ...options.listen, host: await awaitLanAddress(options) }
    try {
      return await open(resolveOptions({ ...options, listen }))
    } catch (error) {
      const isGone = error instanceof QuorateError && error.data.reason === 'EADDRNOTAVAIL'
      if (!isGone || attempt >= lanAttempts) throw error
    }
    await delay(lanPollMs)
  }
}

/** Node remembers an import that has failed, so no retry would succeed after it. */
async function refuseWithoutDescriptors({ listen: { host, port } }: PortsOptions): Promise<void> {
  await requireFreeDescriptors(minFreeDescriptors).catch((error: NodeJS.ErrnoException) => {
    // A sandbox may deny the check itself.
    if (error.code !== 'EMFILE' && error.code !== 'ENFILE') return
    throw bindError(error, { protocol: 'UDP', host, port, use: 'datagrams' })
  })
}
