/**
 * The entry to the network stack, which is loaded here and not with the package. A thread that opens
 * no ports, such as the main thread of a peer with `worker: true`, never pays for it.
 *
 * A module that is loaded here must not keep an `Error` at its top level. That error's stack would
 * retain the functions of the first caller, and with them the data of its request.
 */
import { withoutSecrets } from '@quorate/kernel'
import { requireFreeDescriptors } from './free-descriptors.ts'
import { bindError } from './net/bind-error.ts'
import { type PortsOptions, resolveOptions } from './options.ts'
import type { RuntimePorts } from './socket-ports.ts'

/** Enough to load the built files, which Node may read at the same time. */
const minFreeDescriptors = 3

let stack: typeof import('./socket-ports.ts') | undefined

/**
 * Opens the storage, binds the sockets, and creates or loads the identity. No input is delivered
 * and discovery does not start before `open`. During `pm2 reload`, it first waits for the old
 * process to release the directory and the port.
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
      stack = await import('./socket-ports.ts')
    }
    return await stack.openSocketPorts(checked)
  } catch (error) {
    throw withoutSecrets(error, options?.secret)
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
