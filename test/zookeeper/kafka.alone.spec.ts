/**
 * Three Kafka brokers, with the settings of docs/how-to/replace-zookeeper.md. The file runs alone,
 * because its JVMs take both cores while they start.
 */
import assert from 'node:assert/strict'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { Cluster } from './support/cluster.ts'
import { JavaSystem } from './support/java-system.ts'
import { requirePackages } from './support/packages.ts'
import { freePorts } from './support/programs.ts'
import { killLeaderUnder, untilNode } from './support/sessions.ts'
import { Workload } from './support/workload.ts'

const brokers = [0, 1, 2]
const partitions = [0, 1, 2]
/** Kafka's default. */
const sessionMs = 18_000
const login = `Client {
  org.apache.zookeeper.server.auth.DigestLoginModule required username="kafka" password="word";
};`

before(requirePackages)

describe('Kafka', function () {
  this.timeout(300_000)
  const kafka = JavaSystem.forSuite('kafka')
  const cluster = Cluster.forSuite(() => [
    ...['--zookeeper-users-file', kafka.save('users', 'kafka:word\n')],
    // The test's own client has no password.
    ...['--zookeeper-allow', 'localhost'],
  ])
  let records: Workload

  before(async () => {
    const addresses = (await freePorts(brokers.length)).map((port) => `127.0.0.1:${port}`)
    const jaas = `-Djava.security.auth.login.config=${kafka.save('client.jaas', login)}`
    const programs = brokers.map((id) => {
      const settings = kafka.saveProperties(`${id}.properties`, {
        'zookeeper.connect': `${cluster.addresses.join()}/kafka`,
        'zookeeper.set.acl': true,
        'broker.id': id,
        listeners: `PLAINTEXT://${addresses[id]}`,
        'log.dirs': join(kafka.directory, `${id}`),
        'min.insync.replicas': 2,
        'auto.create.topics.enable': false,
        // The cleaner's buffer would take half of the heap.
        'log.cleaner.enable': false,
      })
      return kafka.start(`broker ${id}`, [jaas, 'kafka.Kafka', settings])
    })
    const source = fileURLToPath(new URL('kafka/Records.java', import.meta.url))
    records = new Workload(kafka.start('client', [source, addresses.join()]))
    await Promise.all(programs.map((broker) => broker.line(/\[KafkaServer id=\d\] started/)))
    await records.ask('create orders')
    await untilInSync('orders', brokers)
  })

  const node = (path: string, isWanted?) => untilNode(cluster, `/kafka${path}`, { isWanted })
  const registrations = (ids: number[]) => Promise.all(ids.map((id) => node(`/brokers/ids/${id}`)))

  /** Waits until exactly these brokers are in sync on each partition, and one of them leads it. */
  async function untilInSync(topic: string, ids: number[]): Promise<void> {
    for (const partition of partitions) {
      await node(`/brokers/topics/${topic}/partitions/${partition}/state`, ({ data }) => {
        const { isr, leader } = JSON.parse(data)
        return isr.sort().join() === ids.join() && ids.includes(leader)
      })
    }
  }

  it("keeps its sessions, its controller and every record when Quorate's leader is killed", async () => {
    const [controller, registered] = [await node('/controller'), await registrations(brokers)]
    await records.writeThrough(() => killLeaderUnder(cluster, controller.owner, sessionMs))
    // The controller needs its watch on the topics for this.
    await records.ask('create invoices')
    await untilInSync('invoices', brokers)
    assert.deepEqual(await registrations(brokers), registered)
    assert.deepEqual(await node('/controller'), controller)
    await records.assertNothingLost()
  })

  it('replaces a killed controller, moves its partition, and loses no record', async () => {
    const [old, epoch] = [await node('/controller'), await node('/controller_epoch')]
    const victim = JSON.parse(old.data).brokerid
    const others = brokers.filter((id) => id !== victim)
    const registered = await registrations(others)
    await records.writeThrough(async () => {
      await kafka.kill(`broker ${victim}`)
      await node('/controller', ({ owner }) => registered.some((one) => one.owner === owner))
      await untilInSync('orders', others)
    })
    assert.equal(Number((await node('/controller_epoch')).data), Number(epoch.data) + 1)
    assert.deepEqual(await registrations(others), registered)
    await records.assertNothingLost()
  })
})
