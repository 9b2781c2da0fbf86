/** The configuration of a small HDFS on loopback. The Java property `machine` names a process's NameNode. */
import { digestOf } from 'quorate/zookeeper'
import type { JavaSystem } from '../support/java-system.ts'
import { freePorts } from '../support/programs.ts'

export const nameNodes = ['a', 'b']
export const credential = 'hdfs:word'

// biome-ignore lint/suspicious/noTemplateCurlyInString: Hadoop expands it
const machine = '${machine}'

export async function saveSettings(hdfs: JavaSystem, gateways: readonly string[]): Promise<void> {
  const ports = await freePorts(2 + 3 * nameNodes.length)
  const address = () => `127.0.0.1:${ports.pop()}`
  const journal = address()
  const settings: Record<string, unknown> = {
    // Only these concern the gateway; see docs/how-to/replace-zookeeper.md.
    'ha.zookeeper.quorum': gateways.join(),
    'ha.zookeeper.auth': `digest:${credential}`,
    'ha.zookeeper.acl': `digest:${digestOf('hdfs', 'word')}:rwcda`,
    'dfs.ha.automatic-failover.enabled': true,

    'fs.defaultFS': 'hdfs://lake',
    'hadoop.tmp.dir': `${hdfs.directory}/${machine}`,
    'dfs.nameservices': 'lake',
    'dfs.ha.namenodes.lake': nameNodes.join(),
    'dfs.ha.namenode.id': machine,
    'dfs.ha.fencing.methods': 'shell(true)',
    'dfs.namenode.shared.edits.dir': `qjournal://${journal}/lake`,
    'dfs.journalnode.rpc-address': journal,
    'dfs.journalnode.http-address': address(),
    'dfs.journalnode.edits.dir': `${hdfs.directory}/edits`,
    'dfs.journalnode.enable.sync': false,

    // The only DataNode must take every block, also on a busy machine with little disk space.
    'dfs.replication': 1,
    'dfs.blocksize': '1m',
    'dfs.namenode.redundancy.considerLoad': false,
    'dfs.heartbeat.interval': '1s',
    'dfs.datanode.address': '127.0.0.1:0',
    'dfs.datanode.ipc.address': '127.0.0.1:0',
    'dfs.datanode.http.address': '127.0.0.1:0',

    // The client outlasts a slow failover, and notices its end soon.
    'dfs.client.failover.proxy.provider.lake':
      'org.apache.hadoop.hdfs.server.namenode.ha.ConfiguredFailoverProxyProvider',
    'dfs.client.failover.sleep.max.millis': 1_000,
    'dfs.client.failover.max.attempts': 200,
    'dfs.client.retry.max.attempts': 200,
    'dfs.client.block.write.locateFollowingBlock.initial.delay.ms': 50,
    'dfs.client.block.write.locateFollowingBlock.retries': 11,
  }
  for (const name of nameNodes) {
    settings[`dfs.namenode.rpc-address.lake.${name}`] = address()
    settings[`dfs.namenode.http-address.lake.${name}`] = address()
    settings[`dfs.ha.zkfc.port.lake.${name}`] = ports.pop()
  }
  const properties = Object.entries(settings).map(
    ([name, value]) => `<property><name>${name}</name><value>${value}</value></property>\n`,
  )
  for (const file of ['core-site.xml', 'hdfs-site.xml']) {
    hdfs.save(file, `<configuration>\n${properties.join('')}</configuration>\n`)
  }
  // Each server needs the folder of its web pages, which the jars lack.
  for (const name of ['hdfs', 'journal', 'datanode', 'static']) {
    hdfs.save(`webapps/${name}/index.html`, '')
  }
}
