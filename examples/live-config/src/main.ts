/** Follows a shared configuration. With an argument, it first sets the rate limit for all replicas. */
import { createPeer } from 'quorate'
import { config, type StandardSchema } from 'quorate/recipes'

type Settings = { readonly rateLimit: number }

// A schema of Zod, Valibot or ArkType fits here as it is.
const schema: StandardSchema<Settings> = {
  '~standard': {
    version: 1,
    vendor: 'example',
    validate: (value) => {
      const { rateLimit } = Object(value)
      if (Number.isInteger(rateLimit) && rateLimit > 0) return { value: { rateLimit } }
      return { issues: [{ message: 'rateLimit must be a whole number above 0' }] }
    },
  },
}

const cluster = process.env.CLUSTER ?? 'live-config'
const peer = await createPeer({ cluster, runAs: 'replica' })
await peer.ready()

const settings = await config(peer, '/settings', { schema, defaults: { rateLimit: 100 } })
// Reading `value` needs no network, so a request handler can do it every time.
console.log(`rate limit: ${settings.value.rateLimit}`)
settings.on('config:change', ({ value }) => console.log(`rate limit: ${value.rateLimit}`))

const [wanted] = process.argv.slice(2)
if (wanted !== undefined) {
  await settings
    .update((value) => ({ ...value, rateLimit: Number(wanted) }))
    .catch((error: Error) => console.error(error.message))
}
