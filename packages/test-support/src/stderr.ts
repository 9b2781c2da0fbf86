import { mock } from 'node:test'

/**
 * Collects what the default logger prints during each test of the enclosing `describe`. That logger
 * prints ten messages of one kind a minute, whichever test caused them.
 */
export function collectStderr(): string[] {
  const lines: string[] = []
  let restore = () => {}
  beforeEach(() => {
    lines.length = 0
    const { mock: write } = mock.method(
      process.stderr,
      'write',
      (text: string) => lines.push(text) > 0,
    )
    restore = () => write.restore()
  })
  afterEach(() => restore())
  return lines
}
