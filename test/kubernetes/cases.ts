/** Declares tests that each get a namespace of their own. They mostly wait, so several run at once. */
import { ControlPlane } from './control-plane.ts'
import { buildImage } from './image.ts'
import { createBridge } from './network.ts'
import { Service } from './service.ts'

export type Case = (service: Service) => Promise<void>

/** With a filter, a case starts only when mocha reaches it. */
const isFiltered = process.argv.some((arg) => /^(-[gf]$|--f?grep)/.test(arg))

// Exit if the supervisor is gone. The control plane and the pods are in this process group.
process.once('disconnect', () => process.kill(-process.pid, 'SIGKILL'))
process.channel?.unref()

/** The suites of one process share the bridge and the image. */
let bridge: Promise<void> | undefined
let built: Promise<void> | undefined

/** Runs a control plane for the current suite. */
export function controlPlaneForSuite(): ControlPlane {
  const plane = new ControlPlane()
  before(async () => {
    bridge ??= createBridge()
    await bridge
    built ??= buildImage()
    await Promise.all([plane.start(), built])
  })
  after(() => plane.stop())
  return plane
}

/** Declares a test for each case. Up to `width` cases run at a time. */
export function cases(plane: ControlPlane, width: number, all: Record<string, Case>): void {
  const results = new Map<Case, Promise<readonly string[]>>()
  const start = (body: Case) => {
    const result = results.get(body) ?? run(new Service(plane), body)
    results.set(body, result)
    return result
  }
  const queue = isFiltered ? [] : Object.values(all)
  let lanes: Promise<void>[] = []
  before(() => {
    lanes = Array.from({ length: width }, async () => {
      // The case's test reports its failure.
      for (let body = queue.shift(); body; body = queue.shift()) await start(body).catch(() => {})
    })
  })
  after(async () => {
    queue.length = 0
    await Promise.all(lanes)
  })
  for (const [title, body] of Object.entries(all)) {
    it(title, async () => {
      for (const note of await start(body)) console.log(`      ${note}`)
    })
  }
}

/** Every case also checks that the lock had one holder at a time. */
export async function run(service: Service, body: Case): Promise<readonly string[]> {
  try {
    await body(service)
    service.assertOneHolder()
    return service.notes
  } catch (cause) {
    throw new Error(`${(cause as Error).message}\n${service.logs()}`, { cause })
  } finally {
    await service.kubelet.stop()
  }
}
