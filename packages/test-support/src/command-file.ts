import { join } from 'node:path'
import { root } from '@quorate/tools/root.js'

/** The program of the `quorate` command. The test runner sets QUORATE_COMMAND to the built one. */
export const commandFile: string =
  process.env.QUORATE_COMMAND ?? join(root, 'packages/quorate/src/cli/main.ts')
