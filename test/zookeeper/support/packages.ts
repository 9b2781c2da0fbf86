/** The Debian packages that these tests run. */
import assert from 'node:assert/strict'
import { existsSync } from 'node:fs'

const python = '/usr/lib/python3/dist-packages'

/** A file of each package. */
const packages = {
  'python3-kazoo': `${python}/kazoo/tests`,
  'python3-pytest': `${python}/pytest`,
  'python3-pytest-timeout': `${python}/pytest_timeout.py`,
  'python3-mock': `${python}/mock`,
  'python3-objgraph': `${python}/objgraph.py`,
  'python3-tooz': `${python}/tooz/tests`,
  'python3-testtools': `${python}/testtools`,
  'python3-fixtures': `${python}/fixtures`,
  zookeeper: '/usr/share/zookeeper/bin/zkCli.sh',
  'libcurator-recipes-java': '/usr/share/java/curator-recipes.jar',
  'libnetty-java': '/usr/share/java/netty-handler.jar',
  'libsnappy-java': '/usr/share/java/snappy-java.jar',
  openssl: '/usr/bin/openssl',
  patroni: '/usr/bin/patroni',
  postgresql: '/usr/lib/postgresql',
  'clickhouse-server': '/usr/sbin/clickhouse-server',
  'default-jdk-headless': '/usr/bin/javac',
}

export function requirePackages(): void {
  requireAll(Object.keys(packages))
}

/** ZooKeeper's server and shell, and kazoo. Plain `.ci/run` installs only these. */
export function requireBasicPackages(): void {
  requireAll(['zookeeper', 'libsnappy-java', 'python3-kazoo'])
}

function requireAll(wanted: readonly string[]): void {
  const names = wanted.filter((name) => !existsSync(packages[name])).join(' ')
  assert.ok(names === '', `these tests need Debian packages; run: apt-get install ${names}`)
}
