/**
 * Runs the tests on real hosts, in network namespaces. The test runner starts it for each file.
 *
 *     node test/net/main.ts [options of mocha] [files]     all of test/net when no file is given
 *
 * It supervises mocha, and removes all of the run's processes and namespaces at the end, on SIGINT
 * and on SIGTERM. If it is killed itself, the next run cleans up. Exits with 2 if these tests
 * cannot run on this machine.
 */
import process from 'node:process'
import { unsupportedReason } from '@quorate/test-support/net/namespaces'
import { superviseMocha } from '@quorate/test-support/net/supervisor'

const unsupported = unsupportedReason()
if (unsupported !== undefined) {
  console.error(`npm run test:net cannot run here: ${unsupported}`)
  process.exit(2)
}

process.exitCode = await superviseMocha({ files: 'test/net/*.spec.ts' })
