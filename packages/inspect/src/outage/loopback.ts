/** Whether a peer with this `host:port` meets only its own machine, so that NAT cannot be in its way. */
export function isOnLoopback(address: string): boolean {
  return /^(127\.|\[::1\])/.test(address)
}
