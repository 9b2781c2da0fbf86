const preload = new URL('other-system.ts', import.meta.url)

export interface System {
  readonly platform: NodeJS.Platform
  /** Whether the runtime or the file system ignores the flags that lock a file. */
  readonly ignoresLocks?: boolean
}

/** The command prefix for a process that imitates this system, and has this temporary directory. */
export function onSystem({ platform, ignoresLocks }: System, directory: string): string[] {
  return [
    'env',
    `TMPDIR=${directory}`,
    `QUORATE_TEST_SYSTEM=${platform}`,
    // Only this system's binary for QUIC is installed.
    ...(platform === process.platform ? [] : ['QUORATE_TRANSPORT=tcp']),
    // The loader of native libraries reads this.
    `npm_config_platform=${process.platform}`,
    `QUORATE_TEST_LOCKS=${ignoresLocks ? 'ignored' : 'taken'}`,
    `NODE_OPTIONS=${process.env.NODE_OPTIONS ?? ''} --import=${preload}`,
  ]
}
