/** Decides whether a peer is deployed, for its refusals and for the risks. */
import { programLineage, supervisorOf } from './main-program.ts'
import { isLoopbackHost, isOff } from './parsers.ts'
import { type Environment, listNames, secretNames, variablesIn } from './variables.ts'

/** Each platform, with the variables that it gives to every process. */
const platforms = {
  'in a pod': ['KUBERNETES_SERVICE_HOST'],
  'on ECS': ['ECS_CONTAINER_METADATA_URI_V4', 'ECS_CONTAINER_METADATA_URI'],
  'on Fly.io': ['FLY_MACHINE_ID', 'FLY_APP_NAME'],
  'on Cloud Run': ['K_SERVICE', 'CLOUD_RUN_JOB', 'CLOUD_RUN_WORKER_POOL'],
  'on Heroku': ['DYNO'],
  'on Nomad': ['NOMAD_ALLOC_ID'],
  'under pm2': ['pm_id'],
}

/** Returns the reason why a peer that listens on `host` is deployed, or undefined if it is not. */
export function whyDeployed(
  host: string | undefined,
  env: Environment = process.env,
  lineage = programLineage,
): string | undefined {
  if (host !== undefined && !isLoopbackHost(host)) return `it listens on ${host}`
  const mode = modeOf(env)
  if (mode === 'development' || mode === 'test') return undefined
  if (mode !== undefined) return `NODE_ENV is ${JSON.stringify(mode)}`
  const [variable] = [...variablesIn(env)].find(isOfDeployment) ?? []
  if (variable !== undefined) return `${variable} is set`
  if (env.CI && !isOff(env.CI)) return undefined
  const [place] = Object.entries(platforms).find(([, names]) => names.some((one) => env[one])) ?? []
  if (place !== undefined) return `it runs ${place}`
  const supervisor = supervisorOf(lineage(), env)
  return supervisor && `it is the main program of ${supervisor}`
}

export function modeOf({ NODE_ENV }: Environment): string | undefined {
  return NODE_ENV?.trim() || undefined
}

function isOfDeployment([name, text]: [string, string]): boolean {
  if (secretNames.includes(name.replace(/_FILE$/, '')) || listNames.includes(name)) return true
  if (name !== 'QUORATE_LISTEN' && name !== 'QUORATE_ADVERTISE') return false
  const host = text.replace(/^\[(.*)\].*$|^([^:]*):\d+$/, '$1$2')
  return host !== '' && !isLoopbackHost(host)
}
