/** Programs and the command, in the environment of a replica. */
import assert from 'node:assert/strict'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { transport } from '@quorate/test-support/each-transport'
import { createPeer, stopAll, uniqueCluster } from '@quorate/test-support/peers'
import { within } from '@quorate/test-support/until'
import { optionsFromEnv } from 'quorate'
import { start } from '../command/run.ts'

const [secret, next] = ['q0Zr7mJ3u1xT9bVn4cK8sLw2eHf6yAd5', 'Hf6yAd5q0Zr7mJ3u1xT9bVn4cK8sLw2e']

describe("a replica's environment", function () {
  this.timeout(60_000)
  let folder: string
  let env: NodeJS.ProcessEnv
  let peers = []

  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'quorate-environment-'))
    peers = []
    env = {
      QUORATE_CLUSTER: uniqueCluster('environment'),
      QUORATE_TRANSPORT: transport,
      QUORATE_LAN: 'false',
      QUORATE_LISTEN: '127.0.0.1',
      QUORATE_SECRET: secret,
      QUORATE_BOOTSTRAP: '1',
    }
  })

  afterEach(async () => {
    await stopAll(peers)
    rmSync(folder, { recursive: true })
  })

  async function ready(options) {
    const peer = await createPeer(options)
    peers.push(peer)
    await within('the peer is ready', peer.ready())
    return peer
  }

  it('lets a script write beside the replica, without its port, name, directory or a vote', async () => {
    Object.assign(env, { QUORATE_NAME: 'api', QUORATE_DATA: folder })
    const replica = await ready(optionsFromEnv(env, { required: true }))
    env.QUORATE_LISTEN = replica.address
    const script = await ready(optionsFromEnv(env, { script: true }))
    await script.state.text.set('/flag', 'on')
    assert.equal((await replica.state.text.get('/flag')).value, 'on')
    assert.notEqual(script.name, 'api')
    assert.equal(script.quorum.voters.length, 1)
  })

  it('names QUORATE_CLUSTER if neither it nor the code names the cluster', () =>
    assert.rejects(createPeer(optionsFromEnv({}, { script: true })), {
      code: 'ERR_QUORATE_OPTION',
      message: /^cluster must be .*QUORATE_CLUSTER/,
    }))

  it('gives the command both secrets of a rotation, and its program neither', async () => {
    const replica = await ready(optionsFromEnv({ ...env, QUORATE_SECOND_SECRET: next }))
    const rotated = { QUORATE_SECRET: next, QUORATE_SECOND_SECRET: secret }
    const variables = { ...env, ...rotated, QUORATE_LISTEN: replica.address, QUORATE_DATA: '$HOME' }
    const { code, stdout, stderr } = await start(variables, ['lock', 'a', '--', 'env']).done
    assert.equal(code, 0, stderr)
    assert.match(stdout, /QUORATE_FENCING_TOKEN/)
    assert.ok(![secret, next].some((one) => stdout.includes(one)))
    assert.match(stderr, /warning: QUORATE_DATA contains a variable/)
  })

  it('makes serve only join with QUORATE_BOOTSTRAP=none', async () => {
    const replica = await ready(optionsFromEnv(env))
    const joining = { QUORATE_BOOTSTRAP: 'none', QUORATE_ALLOW: replica.id }
    const serve = start({ ...env, ...joining, QUORATE_SEEDS: replica.address }, ['serve'])
    await serve.prints(/is ready/)
    assert.equal(replica.members.list().length, 2)
    serve.child.kill()
    await serve.done
  })
})
