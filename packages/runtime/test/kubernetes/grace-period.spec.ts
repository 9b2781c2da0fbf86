import assert from 'node:assert/strict'
import { podOf } from '../../src/kubernetes/pod.ts'

const ports = [{ name: 'quorate', containerPort: 7400 }]
const hooked = (preStop, more = { name: 'app', ports }) => ({ ...more, lifecycle: { preStop } })
const running = (...command) => hooked({ exec: { command } })

describe("a pod's time from SIGTERM to SIGKILL", () => {
  for (const [what, containers, seconds] of [
    ['no hook', [{ name: 'app', ports }], 30],
    ['the sleep action', [hooked({ sleep: { seconds: 20 } })], 10],
    ['the sleep command', [running('/bin/sleep', '15')], 15],
    ['a sleep in a shell', [running('sh', '-c', 'touch /draining && sleep 12s')], 18],
    ['a sleep beyond the grace period', [running('sleep', '1m')], 0],
    ['a hook of unknown length', [running('sh', '-c', 'sleep $DELAY')], 30],
    [
      "another container's hook",
      [{ name: 'app', ports }, hooked({ sleep: { seconds: 20 } }, { name: 'proxy' })],
      30,
    ],
  ]) {
    it(`is ${seconds} s of 30 with ${what}`, () => {
      const metadata = { uid: 'u', name: 'a', resourceVersion: '1' }
      const spec = { terminationGracePeriodSeconds: 30, containers }
      assert.equal(podOf({ metadata, spec }, {}).graceSeconds, seconds)
    })
  }
})
