/**
 * Lets tests name files from the repository's root, wherever mocha was started. `.mocharc.cjs` loads
 * this file after mocha has resolved the paths on its command line, and before the first test file.
 */
import { join } from 'node:path'

process.chdir(join(import.meta.dirname, '../../..'))
