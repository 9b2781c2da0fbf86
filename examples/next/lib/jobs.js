/** Each evaluation of this module replaces the jobs of the previous one. */
import { setTimeout as sleep } from 'node:timers/promises'
import { scheduler } from 'quorate/recipes'
import { getPeer } from './peer.js'

if (process.env.NEXT_PHASE !== 'phase-production-build') {
  scheduler(await getPeer(), 'report', {
    schedule: '*/2 * * * * *',
    async run({ signal }) {
      console.log('Report started')
      await sleep(1_000, undefined, { signal })
      console.log('Report sent')
    },
  })
}
