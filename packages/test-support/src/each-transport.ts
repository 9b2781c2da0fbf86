/**
 * Selects the transport for these tests: TCP, unless the run overrides it (`npm run test:quic`).
 * The cluster's guarantees hold over both.
 */
import type { PeerOptions } from 'quorate'

export type TransportName = NonNullable<PeerOptions['transport']>

/** `createPeer` rejects any other value. */
const given = process.env.QUORATE_TRANSPORT as TransportName | undefined

export const transport: TransportName = given ?? 'tcp'

/** Runs a transport-sensitive suite over both transports, unless the run selects one. */
export function onEachTransport(
  title: string,
  body: (this: Mocha.Suite, transport: TransportName) => void,
): void {
  for (const each of given === undefined ? (['tcp', 'quic'] as const) : [given]) {
    describe(`${title}, over ${each.toUpperCase()}`, function () {
      body.call(this, each)
    })
  }
}

/** Runs a suite only over TCP. `_why` tells the reader why it cannot run over QUIC. */
export function onTcpAlone(title: string, _why: string, body: (this: Mocha.Suite) => void): void {
  if (transport === 'tcp') describe(title, body)
}
