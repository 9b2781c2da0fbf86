/** What the runtime's ports make of the API server's pods. */
import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import type { ServerResponse } from 'node:http'
import { join } from 'node:path'
import type { ListReading } from '@quorate/kernel'
import { openPorts, type PortsOptions, type RuntimePorts } from '@quorate/runtime'
import { selfSigned } from '@quorate/test-support/kubernetes/certificate'
import { fromIntermediate } from '@quorate/test-support/kubernetes/intermediate'
import { uniqueCluster } from '@quorate/test-support/peers'
import { until } from '@quorate/test-support/until'
import { freePort } from './free-port.ts'
import { type MockPod, mockApiForEach, ownedBy, pod, refuse, running } from './mock-api.ts'

type Kubernetes = NonNullable<PortsOptions['discovery']['kubernetes']>

describe('the list of pods', function () {
  this.timeout(60_000)
  let ports: RuntimePorts
  afterEach(() => ports.close())
  const api = mockApiForEach()
  let cluster: string
  let port: number
  let readings: ListReading[]
  let discovered: string[]
  let warnings: string[]

  async function open(kubernetes: Partial<Kubernetes> = {}, more: Partial<PortsOptions> = {}) {
    ;[readings, discovered, warnings] = [[], [], []]
    cluster = uniqueCluster('pods')
    port = await freePort()
    const source = {
      selector: 'app=orders',
      serviceAccountDirectory: api().directory,
      ...kubernetes,
    }
    ports = await openPorts({
      cluster,
      listen: { host: '127.0.0.1', port },
      gossip: false,
      list: { lagMs: 0 },
      warn: ({ source, error }) => warnings.push(`${source}: ${error.message}`),
      ...more,
      discovery: { lan: false, seeds: [], ...more.discovery, kubernetes: source },
    })
    ports.open((input) => {
      if (input.type === 'listed') readings.push(input)
      if (input.type === 'discovered') discovered.push(input.address)
    })
  }

  async function read(): Promise<{ hosts: string[]; pending?: number }> {
    const startedAt = ports.clock.now()
    ports.list?.read(startedAt)
    const reading = await until(
      'a reading',
      () => readings.find((one) => one.startedAt === startedAt),
      20_000,
    )
    const hosts = reading.addresses.map((address) => address.replace(`:${port}`, ''))
    return { hosts, pending: reading.pending ?? -1 }
  }

  async function readingFails(reason: RegExp): Promise<void> {
    const before = readings.length
    ports.list?.read(ports.clock.now())
    const isFailure = (text: string) => text.startsWith('discovery: ') && reason.test(text)
    await until(`a warning that matches ${reason}`, () => warnings.some(isFailure), 20_000)
    assert.equal(readings.length, before)
  }

  const isWatching = () => until('a watch is open', () => api().watches.size === 1)
  const unscheduled = (name: string): MockPod => ({
    ...pod(name, ''),
    status: { phase: 'Pending' },
  })
  const deleting = (one: MockPod): MockPod => ({
    ...one,
    metadata: { ...one.metadata, deletionTimestamp: '2999-01-01T00:00:00Z' },
  })
  const inPhase = (phase: string, one: MockPod): MockPod => ({
    ...one,
    status: { ...one.status, phase },
  })

  it('lists running and terminating pods, and counts those that may still start', async () => {
    api().put(
      pod('running', '127.0.0.2'),
      deleting(pod('terminating', '127.0.0.3')),
      unscheduled('unscheduled'),
      pod('crashing', '127.0.0.4', { container: { state: { waiting: {} } } }),
      pod('exited', '127.0.0.5', { container: { state: { terminated: {} } } }),
      deleting(unscheduled('cancelled')),
      inPhase('Failed', pod('evicted', '127.0.0.6')),
      inPhase('Succeeded', pod('done', '127.0.0.7')),
    )
    await open()
    assert.deepEqual(await read(), {
      hosts: ['127.0.0.2', '127.0.0.3'],
      pending: 3,
    })
    assert.deepEqual([ports.list?.kind, ports.list?.lagMs], ['external', 0])
    assert.deepEqual(readings.at(-1)?.ending, [`127.0.0.3:${port}`])
  })

  it('does not mark an address for deletion that a new pod has too', async () => {
    const starting = pod('new', '127.0.0.2', { container: { state: { waiting: {} } } })
    api().put(deleting(pod('old', '127.0.0.2')), starting)
    await open()
    assert.deepEqual(await read(), { hosts: ['127.0.0.2'], pending: 1 })
    assert.deepEqual(readings.at(-1)?.ending, [])
  })

  it("takes the address of this peer's IP version from a pod that has two", async () => {
    const dual = pod('dual', '::1')
    api().put({ ...dual, status: { ...dual.status, podIPs: [{ ip: '::1' }, { ip: '127.0.0.2' }] } })
    await open()
    assert.deepEqual((await read()).hosts, ['127.0.0.2'])
  })

  it('sends the selector and the namespace, and uses the port that is given', async () => {
    api().put(pod('a', '127.0.0.2'))
    const other = await freePort()
    await open({ selector: 'app in (a,b),!x&y', namespace: 'other', port: other })
    assert.deepEqual((await read()).hosts, [`127.0.0.2:${other}`])
    for (const { url } of api().requests) {
      assert.equal(url.pathname, '/api/v1/namespaces/other/pods')
      assert.equal(url.searchParams.get('labelSelector'), 'app in (a,b),!x&y')
    }
  })

  describe('in a pod with several containers', () => {
    function withProxy(ip: string, runs: 'app' | 'proxy', declared?: number): MockPod {
      const one = pod(ip, ip, declared === undefined ? {} : { port: declared })
      one.spec.containers.push({ name: 'proxy' })
      one.status.containerStatuses = ['app', 'proxy'].map((name) => ({
        name,
        ...(name === runs ? running : { state: { waiting: {} } }),
      }))
      return one
    }

    it('follows the container that declares the port', async () => {
      await open()
      api().put(withProxy('127.0.0.2', 'app', port), withProxy('127.0.0.3', 'proxy', port))
      assert.deepEqual((await read()).hosts, ['127.0.0.2'])
    })

    it('follows the container that is named', async () => {
      await open({ container: 'proxy' })
      api().put(withProxy('127.0.0.2', 'app', port), withProxy('127.0.0.3', 'proxy', port))
      assert.deepEqual((await read()).hosts, ['127.0.0.3'])
    })

    it('otherwise lists a pod in which any container runs', async () => {
      await open()
      api().put(withProxy('127.0.0.2', 'app'), withProxy('127.0.0.3', 'proxy'))
      assert.deepEqual((await read()).hosts, ['127.0.0.2', '127.0.0.3'])
    })

    it('finds the peer in a sidecar, and ignores an init container that has ended', async () => {
      await open()
      const one = pod('a', '127.0.0.2', { container: { state: { waiting: {} } } })
      const sidecar = { name: 'peer', restartPolicy: 'Always', ports: [{ containerPort: port }] }
      one.spec.initContainers = [{ name: 'migrate' }, sidecar]
      one.status.initContainerStatuses = [
        { name: 'migrate', state: { terminated: {} } },
        { name: 'peer', ...running },
      ]
      api().put(inPhase('Pending', one))
      assert.deepEqual(await read(), { hosts: ['127.0.0.2'], pending: 0 })
    })
  })

  describe('beside pods that are no replicas', () => {
    const self = () => pod('self', '127.0.0.1', { port })
    const job = (changes: { port?: number } = {}) =>
      ownedBy('Job', pod('job', '127.0.0.2', changes))
    const doubtAbout = (host: string) => readings.at(-1)?.doubts?.get(`${host}:${port}`) ?? ''

    /** Sends a datagram from this host and the peers' port, as a peer does. */
    async function answerFrom(host: string): Promise<void> {
      const before = ports.counters.datagramsIn
      const discovery = { lan: false, seeds: [] }
      const sender = await openPorts({ cluster, listen: { host, port }, gossip: false, discovery })
      sender.datagrams.send(ports.address, Buffer.from('hello'))
      await until('the datagram arrives', () => ports.counters.datagramsIn > before).finally(() =>
        sender.close(),
      )
    }

    beforeEach(() => open())

    it("ignores a Job's pods without the port, but still asks them for a peer", async () => {
      api().put(self(), job(), ownedBy('Job', unscheduled('next')))
      assert.deepEqual(await read(), { hosts: ['127.0.0.1'], pending: 0 })
      await until('the pod is discovered', () => discovered.includes(`127.0.0.2:${port}`))
    })

    it("lists a Job's pod once it has answered, but not the next pod at its address", async () => {
      api().put(self(), job())
      await answerFrom('127.0.0.2')
      assert.deepEqual((await read()).hosts, ['127.0.0.1', '127.0.0.2'])
      assert.equal(doubtAbout('127.0.0.2'), '')
      api().delete('job')
      await read()
      api().put(ownedBy('Job', pod('next', '127.0.0.2')))
      assert.deepEqual((await read()).hosts, ['127.0.0.1'])
    })

    const listed: Record<string, [() => MockPod[], RegExp]> = {
      "a Job's pod that declares the port": [
        () => [self(), job({ port })],
        /pod job belongs to the Job report.*declares port \d+; remove that port/,
      ],
      "a Job's pod if this pod does not declare the port either": [
        () => [pod('self', '127.0.0.1'), job()],
        /pod job belongs to the Job report.*declare port \d+ on the replicas' container/,
      ],
      'a pod without the port that no Job owns': [
        () => [self(), ownedBy('ReplicaSet', pod('web', '127.0.0.2'))],
        /pod web does not declare port \d+.*change discovery.kubernetes.selector/,
      ],
    }
    for (const [title, [pods, cause]] of Object.entries(listed)) {
      it(`lists ${title}, and names the cause`, async () => {
        api().put(...pods())
        assert.deepEqual((await read()).hosts, ['127.0.0.1', '127.0.0.2'])
        assert.match(doubtAbout('127.0.0.2'), cause)
      })
    }

    it("says that later replicas may ignore it only in a Job's pod without the port", async () => {
      const flags: unknown[] = []
      const inJob = (changes = {}) => ownedBy('Job', pod('self', '127.0.0.1', changes))
      for (const own of [inJob(), inJob({ port }), pod('self', '127.0.0.1')]) {
        api().put(own, job())
        await read()
        flags.push(readings.at(-1)?.mayBeIgnored)
      }
      assert.deepEqual(flags, [true, false, false])
    })

    it('leaves out its own pod while other replicas may ignore it', async () => {
      api().put(ownedBy('Job', pod('self', '127.0.0.1')))
      assert.deepEqual((await read()).hosts, ['127.0.0.1'])
      api().put(pod('replica', '127.0.0.2', { port }))
      assert.deepEqual((await read()).hosts, ['127.0.0.2'])
      assert.match(doubtAbout('127.0.0.1'), /declare port \d+ on its container/)
    })
  })

  it('reports its own removal from the watch, although its token is rejected from then on', async () => {
    api().put(pod('self', '127.0.0.1'), pod('b', '127.0.0.2'), pod('c', '127.0.0.3'))
    await open()
    await isWatching()
    await read()
    api().intercept = (_, response) => refuse(response, 401, 'Unauthorized')
    api().delete('c')
    api().delete('self')
    const removal = await until('the removal is reported', () => readings[1])
    // A watch can be stale, so it makes no other address look gone, and no reading look newer.
    assert.deepEqual(removal.addresses, [`127.0.0.2:${port}`, `127.0.0.3:${port}`])
    assert.equal(removal.startedAt, readings[0]?.startedAt)
  })

  it('downloads no pod that has finished', async () => {
    // A pod without a spec would make a reading fail.
    const finished = (phase: string) => ({ metadata: { name: phase }, status: { phase } }) as never
    api().put(pod('a', '127.0.0.2'), pod('b', '127.0.0.3'), finished('Failed'))
    await open()
    await isWatching()
    const lists = api().count('list')
    api().put(finished('Succeeded'), inPhase('Failed', pod('b', '127.0.0.3')))
    assert.deepEqual((await read()).hosts, ['127.0.0.2'])
    assert.deepEqual([api().count('list'), warnings], [lists, []])
  })

  it('reads a list that takes 2.6 s, even if a change makes it ask twice', async () => {
    await open()
    await isWatching()
    api().isWatchStale = true
    api().delayMs = 2_600
    api().put(pod('a', '127.0.0.2'))
    assert.deepEqual((await read()).hosts, ['127.0.0.2'])
    assert.deepEqual(warnings, [])
  })

  it('finds peers in a list that is too slow for a reading', async () => {
    api().delayMs = 6_000
    api().put(pod('a', '127.0.0.2'))
    await open()
    await until('the pod is discovered', () => discovered.includes(`127.0.0.2:${port}`), 20_000)
  })

  for (const status of [429, 503]) {
    it(`sends no list before the Retry-After of status ${status} has passed`, async () => {
      await open()
      await isWatching()
      const arrivals: number[] = []
      api().intercept = (_, response) =>
        arrivals.push(performance.now()) === 1 &&
        refuse(response.setHeader('retry-after', 2), status, 'later')
      await readingFails(/later/)
      await until(
        'a reading succeeds',
        () => {
          ports.list?.read(ports.clock.now())
          return readings[0]
        },
        20_000,
      )
      const [refusedAt = 0, nextAt = 0] = arrivals
      assert.ok(nextAt - refusedAt >= 2_000, `the next came after ${nextAt - refusedAt} ms`)
      assert.equal(warnings.length, 1)
    })
  }

  it('goes on reading while only its watch must wait', async () => {
    api().intercept = (verb, response) =>
      verb === 'watch' && refuse(response.setHeader('retry-after', 50), 429, 'later')
    await open()
    await until('discovery has listed three more times', () => api().count('list') >= 4, 20_000)
    await read()
    assert.equal(api().count('watch'), 1)
  })

  it('trusts an intermediate authority without its root, and no other', async () => {
    api().useCertificate(fromIntermediate(['127.0.0.1']))
    api().put(pod('a', '127.0.0.2'))
    await open()
    assert.deepEqual((await read()).hosts, ['127.0.0.2'])
    writeFileSync(join(api().directory, 'ca.crt'), fromIntermediate(['127.0.0.1']).authority)
    await readingFails(/UNABLE_TO_(VERIFY_LEAF|GET_ISSUER)/)
  })

  it('does not take a pod that is newer than a list for one that has disappeared', async () => {
    await open()
    await isWatching()
    const held: ServerResponse[] = []
    api().intercept = (verb, response) => verb === 'metadata' && held.push(response) > 0
    const reading = read()
    const response = await until('the request arrives', () => held[0])
    api().put(pod('a', '127.0.0.2'))
    await until('the pod is discovered', () => discovered.length > 0)
    response.end(JSON.stringify({ metadata: { resourceVersion: '0' }, items: null }))
    assert.deepEqual(await reading, { hosts: [], pending: 0 })
  })

  it('is current although the watch is stale, because no list accepts a cached state', async () => {
    api().put(pod('a', '127.0.0.2'), pod('b', '127.0.0.3'))
    await open()
    await isWatching()
    api().isWatchStale = true
    api().put(pod('c', '127.0.0.4'), pod('b', '127.0.0.5'))
    api().delete('a')
    assert.deepEqual((await read()).hosts, ['127.0.0.5', '127.0.0.4'])
    const lists = api().requests.filter(({ verb }) => verb !== 'watch')
    assert.ok(lists.every(({ url }) => !url.searchParams.has('resourceVersion')))
  })

  it('costs one request for metadata while the watch keeps up', async () => {
    await open()
    await isWatching()
    const before = api().count('list')
    for (const last of [2, 3, 4]) {
      api().put(pod(`p${last}`, `127.0.0.${last}`))
      await until('the watch reports the pod', () => discovered.includes(`127.0.0.${last}:${port}`))
      assert.equal((await read()).hosts.length, last - 1)
    }
    assert.deepEqual([api().count('list') - before, api().count('metadata')], [0, 3])
  })

  it('adds the addresses of the other sources, and fails if one of them does', async () => {
    api().put(pod('a', '127.0.0.2'))
    let others: string[] | undefined = ['127.0.0.2', '127.0.0.3']
    const resolve = () => others ?? assert.fail('the cloud is down')
    await open({}, { discovery: { lan: false, seeds: [], resolve } })
    assert.deepEqual((await read()).hosts, ['127.0.0.2', '127.0.0.3'])
    others = undefined
    await readingFails(/the cloud is down/)
  })

  it('reads the token again', async () => {
    await open()
    await read()
    api().rotateToken()
    await read()
  })

  const failures: Record<string, [(response: ServerResponse) => unknown, RegExp]> = {
    'does not answer': [() => {}, /no answer within 5000 ms/],
    'stops in the middle of its answer': [
      (response) => response.write('{"items":['),
      /no answer within/,
    ],
    'is overloaded': [
      (response) => refuse(response, 429, 'too many requests'),
      /429: too many requests/,
    ],
    'rejects the token': [(response) => refuse(response, 401, ''), /rejects the token/],
    'forbids the list': [(response) => refuse(response, 403, ''), /kind: RoleBinding/],
    'sends something that is not JSON': [(response) => response.end('<html>'), /JSON/],
    'sends another object': [(response) => response.end('{}'), /not a complete list/],
    'sends a part of the list': [
      (response) => response.end('{"metadata":{"resourceVersion":"1","continue":"x"},"items":[]}'),
      /not a complete list/,
    ],
    'sends a pod without fields': [
      (response) => response.end('{"metadata":{"resourceVersion":"1"},"items":[{}]}'),
      /a request to the API server at 127.0.0.1:\d+ failed/,
    ],
  }
  for (const [title, [answer, reason]] of Object.entries(failures)) {
    it(`has no reading while the server ${title}`, async () => {
      api().put(pod('a', '127.0.0.2'))
      await open()
      api().intercept = (_, response) => {
        answer(response)
        return true
      }
      await readingFails(reason)
      api().intercept = () => false
      assert.deepEqual((await read()).hosts, ['127.0.0.2'])
    })
  }

  it('sends a request again if the server has closed an idle connection', async () => {
    await open()
    await isWatching()
    await read()
    api().intercept = (_, response) => {
      api().intercept = () => false
      response.destroy()
      return true
    }
    await read()
  })

  it('sends no token to a server whose certificate is from another authority', async () => {
    writeFileSync(join(api().directory, 'ca.crt'), selfSigned(['127.0.0.1']).cert)
    await open()
    await readingFails(/SELF_SIGNED/)
    assert.deepEqual(api().requests, [])
  })

  it('opens while the server is down, and discovers pods when it is back', async () => {
    await api().stop()
    await open()
    await readingFails(/ECONNREFUSED/)
    api().put(pod('a', '127.0.0.2'))
    await api().start(Number(process.env.KUBERNETES_SERVICE_PORT))
    await until('the pod is discovered', () => discovered.includes(`127.0.0.2:${port}`))
  })

  for (const [title, end] of Object.entries({
    'has expired': (watch: ServerResponse) =>
      watch.write('{"type":"ERROR","object":{"code":410}}\n'),
    'is closed': (watch: ServerResponse) => watch.end(),
    'is cut': (watch: ServerResponse) => watch.destroy(),
    'sends garbage': (watch: ServerResponse) => watch.write('garbage\n'),
  })) {
    it(`lists and watches again when the watch ${title}`, async () => {
      await open()
      await isWatching()
      for (const watch of api().watches) end(watch)
      await until(
        'a second watch replaces the first',
        () => api().count('watch') === 2 && api().watches.size === 1,
      )
      api().put(pod('a', '127.0.0.2'))
      await until('the pod is discovered', () => discovered.includes(`127.0.0.2:${port}`))
    })
  }

  it('still reads without the permission to watch, and warns with the Role', async () => {
    api().intercept = (verb, response) => verb === 'watch' && refuse(response, 403, '')
    await open()
    const warning = await until('a warning', () => warnings[0])
    assert.match(warning, /^kubernetes-discovery: .* may not watch .*verbs: \[list, watch\]/s)
    api().put(pod('a', '127.0.0.2'))
    assert.deepEqual((await read()).hosts, ['127.0.0.2'])
  })

  it('warns about a listed pod whose node has stopped reporting, with the remedy', async () => {
    const withConditions = (one: MockPod, containers: string): MockPod => {
      const conditions = [
        { type: 'Ready', status: 'False' },
        { type: 'ContainersReady', status: containers },
      ]
      return { ...one, status: { ...one.status, conditions } }
    }
    const overdue = pod('overdue', '127.0.0.5')
    overdue.metadata.deletionTimestamp = '2020-01-01T00:00:00Z'
    api().put(
      withConditions(pod('unready', '127.0.0.2'), 'False'),
      deleting(pod('stopping', '127.0.0.3')),
    )
    api().put(withConditions(pod('lost', '127.0.0.4'), 'True'), overdue)
    await open()
    await isWatching()
    api().put(pod('new', '127.0.0.6'))
    await until('the new pod is discovered', () => discovered.includes(`127.0.0.6:${port}`))
    assert.equal(warnings.length, 1)
    const [warning = ''] = warnings
    assert.ok(warning.includes(`lost (127.0.0.4:${port} on node-1), overdue (`), warning)
    assert.ok(warning.endsWith('kubectl delete pod --force -n shop lost overdue'), warning)
  })

  it('ends its requests when the ports close, without a warning', async () => {
    await open()
    await isWatching()
    api().intercept = () => true
    ports.list?.read(ports.clock.now())
    await until('the request arrives', () => api().count('metadata') === 1)
    await ports.close()
    await until('the watch is closed', () => api().watches.size === 0)
    assert.deepEqual(warnings, [])
  })
})
