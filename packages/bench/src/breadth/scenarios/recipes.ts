/** Shards, services, configurations, counters, messages and the test kit. */
import { once } from 'node:events'
import { config, counter, scheduler, services, shards } from 'quorate/recipes'
import { createTestCluster } from 'quorate/testing'
import { each, follow, type Scenario, type Stage, times, until } from '../scenario.ts'

async function sharding({ peer, n, id, step, prepare }: Stage) {
  const all = shards(peer, id, { count: n })
  all.handle(() => 1)
  let owned = 0
  let stop: () => unknown
  const own = async ({ signal }) => {
    owned++
    if (!signal.aborted) await once(signal, 'abort')
    owned--
  }
  const hasShare = (among: number) => until(() => Math.abs((owned * among) / n - 1) < 0.3)
  const start = () => {
    const end = new AbortController()
    const running = all.run(own, { signal: end.signal }).catch(() => {})
    stop = () => Promise.all([end.abort(), running])
    return hasShare(3)
  }
  await step('three peers start', 10, { all: start })
  await step('1,000 requests', 1, () => each(1_000, (i) => all.request(`key-${i}`, null), 10))
  await step('one leaves', 10, { other: () => stop(), all: () => hasShare(2) })
  await step('it returns', 10, { other: start, all: () => hasShare(3) })
  await prepare({ all: () => stop() })
}

async function instances({ peer, n, id, step, prepare }: Stage) {
  const service = services(peer, id)
  const end = new AbortController()
  const announced = []
  let listed = 0
  const announce = async (i: number) =>
    announced.push(await service.announce({ url: `http://host-${i}:8080` }))
  const lists = (count: number) => () => until(() => listed === count)
  await prepare(() => {
    void follow(service.watch({ signal: end.signal }), ({ length }) => (listed = length))
  })
  await step('announce, watched', 10, { other: () => each(n, announce, n), app: lists(n) })
  const oneByOne = () => each(100, announce, 1)
  await step('100 more, one by one', 1, { other: oneByOne, app: lists(n + 100) })
  await step('5,000 picks', 1, () => times(5_000, () => service.pick()))
  await step('1,000 picks of the nearest', 1, () => times(1_000, () => service.pick('nearest')))
  await step('20 lists', 10, () => each(20, () => service.list(), 1))
  const withdraw = () => Promise.all(announced.map((one) => one.withdraw()))
  await step('withdraw, watched', 10, { other: withdraw, app: lists(0) })
  end.abort()
}

async function configs({ peer, n, id, step }: Stage) {
  const all = []
  const open = async (i: number) => {
    all[i] = await config(peer, `/${id}/${i}`, { defaults: { limit: 0 } })
  }
  const raise = (i: number) => all[i].update(({ limit }) => ({ limit: limit + 1 }))
  await step('open in three peers', 10, { all: () => each(n, open) })
  await step('update each', 10, () => each(n, raise, 100))
  await step('three peers update one', 10, { all: () => each(n / 10, () => raise(0)) })
  for (const one of all) one.close()
}

async function counters({ peer, n, id, step }: Stage) {
  const add = (name: string) => counter(peer, name, { ttlMs: 60_000 }).add(1)
  await step('one for each name', 10, () => each(n, (i) => add(`${id}-${i}`)))
  await step('three peers add to one', 10, { all: () => each(n, () => add(id)) })
}

async function messages({ peer, n, id, step, prepare }: Stage) {
  const topic = peer.messages.json.topic(id)
  const value = { text: 'x'.repeat(200) }
  const to = peer.members.list().find((member) => member.id !== peer.id).id
  let got = 0
  topic.handle(() => ++got)
  await prepare(() => until(async () => (await topic.requestAll(value)).length === 3))
  got = 0
  const broadcast = () => each(n, () => topic.broadcast(value))
  await step('broadcast', 10, { app: broadcast, all: () => until(() => got >= n) })
  await step('send', 10, () =>
    each(n, () => topic.send(to, value)).then(() => topic.request(to, value)),
  )
  await step('request', 10, () => each(n, () => topic.request(to, value)))
  await step('a tenth as many requestAll', 10, () =>
    each(n / 10, () => topic.requestAll(value), 10),
  )
}

async function testKit({ n, step }: Stage) {
  const skip = async (days: number, jobs: number, schedule = '@daily') => {
    const cluster = await createTestCluster({ size: 3 })
    for (const peer of cluster.peers)
      times(jobs, (i) => scheduler(peer, `job-${i}`, { schedule, run() {} }))
    await cluster.advance(days * 86_400_000)
    await cluster.dispose()
  }
  await step('skip them, idle', 10, () => skip(n, 0))
  await step('skip them, with an hourly job', 10, () => skip(n, 1, '@hourly'))
  await step('skip one, with five times as many daily jobs', 10, () => skip(1, 5 * n))
}

export const recipeScenarios: readonly Scenario[] = [
  { name: 'shards', size: 400, unit: 'shards', play: sharding },
  { name: 'services', size: 100, unit: 'instances', play: instances },
  { name: 'configs', size: 200, unit: 'configurations', play: configs },
  { name: 'counters', size: 1_000, unit: 'additions', play: counters },
  { name: 'messages', size: 5_000, unit: 'messages', play: messages },
  { name: 'test-kit', size: 1, unit: 'days', play: testKit },
]
