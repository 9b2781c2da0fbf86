/** Wide and deep trees, watches, lifetimes, transactions and large values. */
import { randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { each, follow, type Scenario, type Stage, times, until } from '../scenario.ts'

const text = 'x'.repeat(100)

async function wideFolder({ peer: { state }, n, id, step }: Stage) {
  const folder = `/${id}`
  const anywhere = () => `${folder}/${randomUUID()}`
  await step('set', 10, () => each(n, () => state.text.set(anywhere(), text)))
  await step('children', 10, () => state.children(folder))
  const setAndList = async () => {
    await state.text.set(anywhere(), '')
    await state.children(folder, { after: '8', limit: 10 })
  }
  await step('100 times a set and a page', 1, () => each(100, setAndList, 1))
  await step('all entries, in pages', 10, async () => {
    let page = await state.text.entries(folder)
    while (page.hasMore)
      page = await state.text.entries(folder, { after: page.entries.at(-1).path })
  })
  await step('watch from a snapshot', 10, async () => {
    for await (const _ of state.text.watch(folder, { from: 'snapshot' })) break
  })
  await step('recursive delete, watched', 10, async () => {
    const watch = state.watch(folder)
    await Promise.all([watch.next(), state.delete(folder, { recursive: true })])
    await watch.return()
  })
}

async function views({ peer: { state }, n, id, step }: Stage) {
  const values = { bytes: new Uint8Array(100), text, json: { text } }
  for (const [name, value] of Object.entries(values)) {
    const view = name === 'bytes' ? state : state[name]
    const path = (i: number) => `/${id}/${name}/${i}`
    await step(`${name}, create`, 10, () => each(n, (i) => view.create(path(i), value)))
    await step(`${name}, get`, 10, () => each(n, (i) => view.get(path(i))))
  }
}

async function deepTree({ peer: { state }, n, id, step }: Stage) {
  const path = (i: number) => `/${id}/${i}${'/level'.repeat(n - 2)}`
  await step('3,000 keys', 10, () => each(3_000, (i) => state.text.set(path(i), '')))
  await step('entries', 10, () => state.entries(`/${id}`, { recursive: true, limit: 10_000 }))
  await step('recursive delete', 10, () => state.delete(`/${id}`, { recursive: true }))
}

async function watches({ peer: { state }, n, id, step }: Stage) {
  const [apart, shared] = [new AbortController(), new AbortController()]
  let seen = 0
  let ends = []
  const open = ({ signal }: AbortController, keys: number) => {
    ends = times(n, (i) => follow(state.watch(`/${id}/${i % keys}`, { signal }), () => seen++))
  }
  await step('open', 10, () => open(apart, n))
  await step('200 writes beside them', 1, () =>
    each(200, (i) => state.text.set(`/${id}/${i}`, ''), 1),
  )
  await step('close', 10, () => Promise.all([apart.abort(), ...ends]))
  await step('20 writes of a key that all watch', 10, async () => {
    seen = 0
    open(shared, 1)
    await each(20, () => state.text.set(`/${id}/0`, ''), 1)
    await until(() => seen === 20 * n)
  })
  shared.abort()
}

async function lifetimes({ peer: { state }, n, id, step, prepare }: Stage) {
  await step('keys are set and expire', 10, async () => {
    await each(n, (i) => state.text.set(`/${id}/${i}`, text, { ttlMs: 1_000 }))
    await until(() => state.local.children(`/${id}`, { limit: 0 }).count === 0)
  })
  let lease: Awaited<ReturnType<typeof state.lease>>
  await prepare(async () => {
    lease = await state.lease({ timeoutMs: 60_000 })
    await each(n, (i) => state.text.create(`/${id}/${i}`, '', { lease }))
  })
  await step('a lease with those keys ends', 10, () => lease.release())
  await step('a tenth as many leases for a second', 10, async () => {
    const leases = []
    await each(n / 10, async () => leases.push(await state.lease({ timeoutMs: 10_000 })))
    await sleep(1_000)
    await each(leases.length, (i) => leases[i].release())
  })
}

async function transactions({ peer: { state }, n, id, step }: Stage) {
  const commit = () => {
    const transaction = state.text.transaction()
    for (let i = 0; i < n; i++) transaction.set(`/${id}/${i}`, 'x')
    return transaction.commit()
  }
  await step('300 commits', 10, () => each(300, commit, 10))
}

async function largeValues({ peer: { state }, n, id, step }: Stage) {
  const [value, path] = [new Uint8Array(n).fill(7), (i: number) => `/${id}/${i % 10}`]
  await step('100 writes', 10, () => each(100, (i) => state.set(path(i), value), 1))
  await step('100 reads', 10, () => each(100, (i) => state.get(path(i)), 1))
}

export const keyScenarios: readonly Scenario[] = [
  { name: 'folder', size: 10_000, unit: 'keys', play: wideFolder },
  { name: 'worker', size: 5_000, unit: 'keys', play: wideFolder, options: { worker: true } },
  { name: 'views', size: 2_000, unit: 'keys', play: views },
  { name: 'depth', size: 3, unit: 'levels', play: deepTree },
  { name: 'watches', size: 1_000, unit: 'watches', play: watches },
  { name: 'lifetimes', size: 4_000, unit: 'keys', play: lifetimes },
  { name: 'transactions', size: 12, unit: 'steps', play: transactions },
  { name: 'values', size: 100_000, unit: 'bytes', play: largeValues },
]
