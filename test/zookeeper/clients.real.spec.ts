/** ZooKeeper's shell and the Node client. */

import assert from 'node:assert/strict'
import { once } from 'node:events'
import { createRequire } from 'node:module'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { Cluster } from './support/cluster.ts'
import { requireBasicPackages } from './support/packages.ts'
import { freePorts, Program, python } from './support/programs.ts'

const zookeeper = createRequire(import.meta.url)('node-zookeeper-client')

before(requireBasicPackages)

describe('other clients', function () {
  this.timeout(180_000)
  const cluster = Cluster.forSuite()

  it('zkCli.sh creates, reads, lists and deletes', async () => {
    const shell = new Program('/usr/share/zookeeper/bin/zkCli.sh', [
      '-server',
      cluster.addresses.join(),
    ])
    const commands = [
      'create /shell hello',
      'create -s /shell/n- x',
      'create -c /shell/box',
      'get -s /shell',
    ]
    shell.child.stdin?.end(
      [...commands, 'ls -R /shell', 'deleteall /shell', 'ls /', 'quit', ''].join('\n'),
    )
    await shell.exitCode
    for (const line of [
      'Created /shell/n-0000000000',
      'hello',
      'numChildren = 2',
      '/shell/box',
      '[zookeeper]',
    ]) {
      assert.ok(shell.lines.includes(line), `${line} is missing in:\n${shell.output}`)
    }
  })

  it('node-zookeeper-client creates, watches and commits a transaction', async () => {
    const client = zookeeper.createClient(cluster.addresses.join())
    const call = (name: string, ...args: unknown[]) => promisify(client[name]).apply(client, args)
    client.connect()
    try {
      await once(client, 'connected')
      await call('mkdirp', '/node/a')
      const fired = Promise.withResolvers<{ name: string }>()
      await call('getData', '/node/a', fired.resolve)
      const transaction = client
        .transaction()
        .create('/node/b')
        .setData('/node/a', Buffer.from('new'))
      await promisify(transaction.commit).call(transaction)
      assert.equal((await fired.promise).name, 'NODE_DATA_CHANGED')
      assert.deepEqual(await call('getChildren', '/node'), ['a', 'b'])
    } finally {
      client.close()
    }
  })

  it('the Python example shares configuration and members with a Node peer', async () => {
    const example = (name: string) =>
      fileURLToPath(new URL(`../../examples/zookeeper-python/${name}`, import.meta.url))
    const [port] = await freePorts(1)
    const env = { ZOOKEEPER: `127.0.0.1:${port}`, CLUSTER: `example-${port}` }
    const node = new Program(process.execPath, [example('src/main.ts')], env)
    await node.line(/^members: node$/)
    const worker = python(['-u', example('worker.py')], env)
    try {
      await node.line(/^members: node, python-\d+$/)
      await worker.line(/^members: node, python-\d+$/)
      node.child.stdin?.write('bonjour\n')
      await worker.line(/^greeting: bonjour$/)
      const seen = node.lines.length
      worker.child.kill('SIGINT')
      await node.line(/^members: node$/, seen)
    } finally {
      await Promise.all([node.kill(), worker.kill()])
    }
  })
})
