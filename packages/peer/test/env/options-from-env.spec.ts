import assert from 'node:assert/strict'
import { createHash } from 'node:crypto'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { mock } from 'node:test'
import { inspect } from 'node:util'
import { given } from '../../src/arguments/rules.ts'
import { optionsFromEnv } from '../../src/env/options-from-env.ts'
import { variablesIn } from '../../src/env/variables.ts'

const secret = 'a passphrase of plain words'
const prefixed = (env) =>
  Object.fromEntries(Object.entries(env).map(([name, value]) => [`QUORATE_${name}`, value]))
const read = (env, use) => optionsFromEnv(prefixed(env), use)

describe('optionsFromEnv', () => {
  let folder: string
  let warnings: string[]

  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'quorate-env-'))
    warnings = []
    mock.method(process, 'emitWarning', (text) => warnings.push(text))
  })

  afterEach(() => {
    mock.restoreAll()
    rmSync(folder, { recursive: true })
  })

  it('returns only the options whose variables are set', () => {
    assert.deepEqual(optionsFromEnv({ PATH: '/bin' }), {})
    assert.deepEqual(read({ DATA: '', SEEDS: ' \r', NAME: '""', SECRET: '', LAN: undefined }), {})
    assert.deepEqual(read({ LISTEN: ':7400' }), { listen: { port: 7400 } })
    assert.deepEqual(warnings, [])
  })

  const all = {
    NAME: 'api 1',
    LISTEN: '0.0.0.0:7400',
    ADVERTISE: '10.0.0.1:7400',
    TRANSPORT: 'tcp',
    LAN: 'false',
    SEEDS: '10.0.0.1:7400, 10.0.0.2:7400,',
    DNS: 'orders:7400',
    PEERS_FILE: 'C:\\Program Files\\peers#1',
    DISCOVERY_LAG_MS: '35000',
    KUBERNETES: 'app in (a, b)',
    KUBERNETES_NAMESPACE: 'shop',
    KUBERNETES_PORT: '7401',
    KUBERNETES_CONTAINER: 'api',
    BOOTSTRAP: '3',
    DATA: '/data/quorate',
    VOTERS: '3',
    PRIORITY: '-1',
    TIMING: 'wan',
    LIMITS: 'storeBytes=1000000',
    ELECTION: 'ring',
    CRASH_EVIDENCE: 'lifelines',
  }

  for (const [style, write] of Object.entries({
    plainly: (text) => text,
    'with CRLF': (text) => `${text}\r`,
    'before && in cmd.exe': (text) => `${text} `,
    'in double quotes': (text) => `"${text}"`,
    'in single quotes with a comment': (text) => `'${text}' # it's so\r`,
    'with a comment': (text) => `${text}  # why`,
    'as a YAML block': (text) => `${text}\n`,
  })) {
    it(`reads every variable written ${style}`, () => {
      const env = Object.fromEntries(Object.entries(all).map(([name, text]) => [name, write(text)]))
      assert.deepEqual(read({ ...env, CLUSTER: 'orders', SECRET: secret }), {
        cluster: 'orders',
        secret,
        name: 'api 1',
        listen: { host: '0.0.0.0', port: 7400 },
        advertise: ['10.0.0.1:7400'],
        transport: 'tcp',
        discovery: {
          lan: false,
          seeds: ['10.0.0.1:7400', '10.0.0.2:7400'],
          dns: ['orders:7400'],
          file: 'C:\\Program Files\\peers#1',
          lagMs: 35_000,
          kubernetes: {
            selector: 'app in (a, b)',
            namespace: 'shop',
            port: 7401,
            container: 'api',
          },
        },
        bootstrap: { expect: 3 },
        storage: { directory: '/data/quorate' },
        voters: 3,
        priority: -1,
        timing: 'wan',
        limits: { storeBytes: 1_000_000 },
        election: { algorithm: 'ring' },
        crashEvidence: 'lifelines',
      })
      assert.deepEqual(warnings, [])
    })
  }

  it('accepts capitals in keywords, and a byte order mark', () => {
    const env = {
      '\uFEFFQUORATE_LAN': 'False',
      QUORATE_BOOTSTRAP: 'AUTO',
      QUORATE_TRANSPORT: 'TCP',
    }
    const options = { discovery: { lan: false }, bootstrap: 'auto', transport: 'tcp' }
    assert.deepEqual(optionsFromEnv(env), options)
  })

  it("ignores a name's case only on Windows, and warns of it elsewhere", () => {
    const env = { quorate_data: '/data' }
    assert.equal(variablesIn(env, 'win32').get('QUORATE_DATA'), '/data')
    assert.equal(variablesIn(env, 'linux').get('QUORATE_DATA'), undefined)
    if (process.platform === 'win32') return
    assert.deepEqual(optionsFromEnv(env), {})
    assert.match(warnings.join(), /quorate_data; did you mean 'QUORATE_DATA'/)
  })

  it('keeps a path that exists as it is written', () => {
    const directory = join(folder, 'data # 2')
    mkdirSync(directory)
    assert.deepEqual(read({ DATA: directory }), { storage: { directory } })
  })

  it('takes the secret as the command does, and warns of quotes', () => {
    assert.deepEqual(read({ SECRET: `"${secret}"` }), { secret: `"${secret}"` })
    assert.match(warnings.join(), /^QUORATE_SECRET contains quotes/)
    assert.doesNotMatch(warnings.join(), /passphrase/)
  })

  it('prefers the secret file, and refuses one in UTF-16', () => {
    const file = join(folder, 'secret')
    writeFileSync(file, `\uFEFF${secret}\r\n`)
    assert.deepEqual(read({ SECRET_FILE: file, SECRET: 'another of sixteen bytes' }), { secret })
    writeFileSync(file, `\uFEFF${secret}\r\n`, 'utf16le')
    assert.throws(() => read({ SECRET_FILE: file }), /UTF-16; save it as UTF-8/)
    for (const contents of ['\n', 'short', 'x'.repeat(100_000)]) {
      writeFileSync(file, contents)
      assert.throws(() => read({ SECRET_FILE: file }), { message: /^QUORATE_SECRET_FILE must be/ })
    }
  })

  it('names the variable of a bad value', () => {
    const bad = {
      LISTEN: ['7400', 'my-host:7400', '0.0.0.0:99999'],
      ADVERTISE: ['10.0.0.1'],
      TRANSPORT: ['udp'],
      LAN: ['maybe'],
      SEEDS: ['10.0.0.1'],
      DNS: ['http://orders'],
      DISCOVERY_LAG_MS: ['5s', '-1'],
      BOOTSTRAP: ['yes', '10'],
      VOTERS: ['4'],
      TIMING: ['quick', 'leaseMs=99999'],
      LIMITS: ['storeBytes=16MB', 'store=1'],
      ELECTION: ['raft'],
      CRASH_EVIDENCE: ['on', '10.0.0.0/99'],
      SECRET: ['short'],
      SECRET_FILE: [folder, join(folder, 'missing')],
    }
    for (const [name, values] of Object.entries(bad)) {
      for (const value of values) {
        const message = new RegExp(`^QUORATE_${name} must be (?!.*Number\\(\\))`)
        const env = { LISTEN: '0.0.0.0:7400', [name]: value }
        assert.throws(() => read(env), { code: 'ERR_QUORATE_OPTION', message }, value)
      }
    }
  })

  it('shows no secret, under whichever variable it comes', () => {
    const random = 'q8Zr1m0Xw5VtY3nB7kLp2sHd9fGa4cJe6uOiTyRxWvE='
    const envs = ['SECRET_FILE', 'LISTEN', 'SEEDS', 'TIMING', 'VOTERS'].flatMap((name) => [
      { LISTEN: '127.0.0.1', [name]: random },
      { LISTEN: '127.0.0.1', SECRET: secret, [name]: secret },
    ])
    for (const env of envs) {
      const isHidden = (error) => !/q8Zr1m|passphrase/.test(inspect(error, { depth: 9 }))
      assert.throws(() => read(env), isHidden, inspect(env))
    }
  })

  it('refuses discovery without a host to listen on', () => {
    for (const name of ['SEEDS', 'DNS', 'PEERS_FILE', 'KUBERNETES']) {
      const message = new RegExp(`^QUORATE_LISTEN must be .* when QUORATE_${name} is set`)
      for (const LISTEN of [undefined, ':7400']) {
        assert.throws(() => read({ [name]: 'a:1', LISTEN }), {
          code: 'ERR_QUORATE_OPTION',
          message,
        })
      }
    }
    assert.throws(() => read({ LAN: 'true' }), {
      message: /^QUORATE_LISTEN .* when QUORATE_LAN is/,
    })
    assert.throws(() => read({ KUBERNETES_PORT: '1' }), { message: /^QUORATE_KUBERNETES must be/ })
  })

  it('warns once, although a route that calls sharedPeer reads the variables in each request', () => {
    const env: Record<string, string> = { QUORATE_SEED: '10.0.0.1:7400' }
    for (let request = 0; request < 10; request++) optionsFromEnv(env)
    assert.equal(warnings.length, 1)
    env.QUORATE_DATE = '/var/lib/orders'
    optionsFromEnv(env)
    assert.equal(warnings.length, 2)
    assert.match(warnings[1], /QUORATE_DATE/)
  })

  it('warns of an unknown name, without its value', () => {
    assert.deepEqual(read({ SEED: '10.0.0.1:7400', PORT: '7400' }), {})
    assert.equal(warnings.length, 2)
    assert.match(warnings[0], /QUORATE_SEED; did you mean 'QUORATE_SEEDS'\?$/)
    assert.doesNotMatch(warnings.join(), /7400/)
  })

  it('reads the worker, the allow list, the interfaces and a directory to adopt', () => {
    const id = `12D3KooW${'a'.repeat(44)}`
    const env = { WORKER: 'true', ALLOW: `${id},`, DATA: '/data', ADOPT: 'yes', BOOTSTRAP: 'none' }
    assert.deepEqual(read({ ...env, LISTEN: 'lan', LAN_INTERFACES: 'Ethernet 2, wlan0' }), {
      worker: true,
      allow: [id],
      storage: { directory: '/data', adopt: true },
      bootstrap: undefined,
      listen: { host: 'lan' },
      discovery: { lan: { interfaces: ['Ethernet 2', 'wlan0'] } },
    })
    assert.deepEqual(read({ ADOPT: 'false' }), {})
    for (const [name, bad] of [
      ['WORKER', { WORKER: 'true', TRANSPORT: 'quic' }],
      ['ALLOW', { ALLOW: 'api-1' }],
      ['DATA', { ADOPT: 'true' }],
      ['LISTEN', { LAN_INTERFACES: 'eth0' }],
      ['LAN', { LISTEN: 'lan', LAN: 'off', LAN_INTERFACES: 'eth0' }],
    ]) {
      assert.throws(() => read(bad), { message: new RegExp(`^QUORATE_${name} must be`) })
    }
  })

  it('reads the zone, which is empty in a pod without the label', () => {
    assert.deepEqual([read({ ZONE: 'eu-1a\r' }), read({ ZONE: '' })], [{ zone: 'eu-1a' }, {}])
    assert.throws(() => read({ ZONE: 'z'.repeat(65) }), { message: /^QUORATE_ZONE must be/ })
  })

  it('reads the second secret of a rotation from its own variable or file', () => {
    const next = 'another passphrase, with a comma'
    const file = join(folder, 'next')
    writeFileSync(file, `${next}\r\n`)
    assert.deepEqual(read({ SECRET: secret, SECOND_SECRET: next }), { secret: [secret, next] })
    assert.deepEqual(read({ SECRET: secret, SECOND_SECRET_FILE: file }), { secret: [secret, next] })
    assert.deepEqual(read({ SECRET_FILE: file, SECOND_SECRET: secret }), { secret: [next, secret] })
    for (const [name, bad] of [
      ['SECRET', { SECOND_SECRET: next }],
      ['SECOND_SECRET', { SECRET: secret, SECOND_SECRET: 'passphrase' }],
      ['SECOND_SECRET_FILE', { SECRET: secret, SECOND_SECRET_FILE: next }],
      ['VOTERS', { SECRET: secret, SECOND_SECRET: next, VOTERS: next }],
    ]) {
      const isRight = (error) =>
        error.message.startsWith(`QUORATE_${name} must be`) && !/passphrase/.test(inspect(error))
      assert.throws(() => read(bad), isRight, name)
    }
  })

  it('warns of a value that was meant for a shell or a reader, keeps it, and never shows it', () => {
    const secrets = {
      'no shell has expanded': [
        '$(openssl rand -base64 32)',
        '`cat /run/secrets/orders`',
        '\u0024{ORDERS_CLUSTER_SECRET}',
        '$ORDERS_CLUSTER_SECRET',
        '%ORDERS_CLUSTER_SECRET%',
        '{{ .Values.orders.secret }}',
      ],
      'looks like a path': [
        '/run/secrets/Orders',
        './orders-cluster-secret',
        'secrets/orders-cluster',
        'C:\\ProgramData\\orders',
        'orders-cluster.txt',
      ],
      comment: ['orders-and-more-words #rotated'],
    }
    for (const [finding, values] of Object.entries(secrets)) {
      for (const value of values) {
        warnings = []
        assert.deepEqual(read({ SECRET: value, SECOND_SECRET: value }), { secret: [value, value] })
        assert.equal(warnings.length, 2, value)
        assert.match(warnings[1], new RegExp(`^QUORATE_SECOND_SECRET .*${finding}`), value)
        assert.doesNotMatch(warnings.join(), /orders|openssl/i)
      }
    }
    for (const value of ['$HOME/quorate', 'data-\u0024{STAGE}', './volume #mounted']) {
      warnings = []
      const options = read({ DATA: value, CLUSTER: value })
      assert.deepEqual(options, { cluster: value, storage: { directory: value } })
      assert.match(warnings.join('\n'), /^QUORATE_DATA contains .*\nQUORATE_CLUSTER contains /)
    }
  })

  it('names an unexpanded variable in the error about a value that it hides', () => {
    for (const env of [{ SECRET: '$SECRET' }, { SECRET_FILE: '$CREDENTIALS_DIRECTORY/secret' }]) {
      assert.throws(() => read(env), { message: /no shell has expanded.*not shown/ })
    }
  })

  it('warns of no generated secret', () => {
    for (let i = 0; i < 300; i++) {
      const bytes = createHash('sha256').update(String(i)).digest()
      const SECOND_SECRET = `/${bytes.toString('base64').slice(1, i % 2 ? 32 : 44)}`
      read({ SECRET: bytes.toString(i % 2 ? 'hex' : 'base64url'), SECOND_SECRET })
    }
    read({ SECRET: 'x7$Kq#2m!Pz%9d$wL4^t', NAME: 'till #2', DATA: '\\\\files\\c$\\data' })
    assert.deepEqual(warnings, [])
  })

  it('requires a host if asked to, and says how to choose one machine', () => {
    const message = /^QUORATE_LISTEN must be .* set QUORATE_LISTEN=127\.0\.0\.1 without a port/
    for (const LISTEN of [undefined, '', ':7400']) {
      for (const script of [false, true]) {
        const call = () => read({ LISTEN }, { required: true, script })
        assert.throws(call, { code: 'ERR_QUORATE_OPTION', message })
      }
    }
    const listen = { host: '127.0.0.1' }
    assert.deepEqual(read({ LISTEN: '127.0.0.1' }, { required: true }), { listen })
    assert.deepEqual(read({}, { required: false }), {})
  })

  it("accepts an environment that throws for a name that it lacks, as envalid's does", () => {
    const get = (target, name) => target[name] ?? assert.fail(`${String(name)} is not found`)
    const env = new Proxy({ QUORATE_CLUSTER: 'orders' }, { get })
    assert.deepEqual(optionsFromEnv(env), { cluster: 'orders' })
  })

  it('is a callback for map(), whose second argument is an index', () => {
    const envs = [{ QUORATE_NAME: 'a' }, { QUORATE_NAME: 'b' }]
    assert.deepEqual(envs.map(optionsFromEnv), [{ name: 'a' }, { name: 'b' }])
  })

  it('refuses a second argument that would require nothing', () => {
    assert.throws(() => optionsFromEnv({ required: true }), { message: /^env must be .*process/ })
    assert.throws(() => read({}, { require: true }), { message: /did you mean 'required'/ })
    assert.throws(() => read({}, { required: 'true' }), { message: /^required must be true or/ })
  })

  describe('for a script', () => {
    const forScript = (env) => read(env, { script: true })

    it("overrides all that belongs to the replica, in the variables and in the code's options", () => {
      const env = { LISTEN: '10.0.0.1:7400', SEEDS: '10.0.0.2:7400', WORKER: 'true' }
      const own = { NAME: 'api', DATA: '/data', BOOTSTRAP: 'auto', ADVERTISE: '192.0.2.1:7400' }
      const code = { name: 'a', storage: 'b', bootstrap: 'auto', advertise: ['c:1'], voter: true }
      for (const options of [forScript({ ...env, ...own }), { ...code, ...forScript(env) }]) {
        assert.deepEqual(given(options), {
          voter: false,
          worker: true,
          listen: { host: '10.0.0.1', port: 0 },
          discovery: { seeds: ['10.0.0.1:7400', '10.0.0.2:7400'] },
        })
      }
    })

    it("keeps the replica's port for the pods", () => {
      const env = { LISTEN: '0.0.0.0:7400', KUBERNETES: 'app=a' }
      assert.deepEqual(forScript(env).discovery, { kubernetes: { selector: 'app=a', port: 7400 } })
      assert.equal(forScript({ ...env, KUBERNETES_PORT: '7401' }).discovery.kubernetes.port, 7401)
    })

    it('takes the advertised address of a replica on a wildcard as a seed', () => {
      const { listen, discovery } = forScript({ LISTEN: '0.0.0.0:7400', ADVERTISE: '192.0.2.1:9' })
      assert.deepEqual([listen.host, discovery.seeds], ['0.0.0.0', ['192.0.2.1:9']])
    })

    it('chooses a host that can reach the seeds, if no variable names one', () => {
      const seeds = ['10.0.0.2:7400', '127.0.0.1:7400', '[fd00::2]:7400', '[::1]:7400']
      const hosts = seeds.map((SEEDS) => forScript({ SEEDS }).listen.host)
      assert.deepEqual(hosts, ['0.0.0.0', '127.0.0.1', '::', '::1'])
    })

    it("leaves the code's discovery alone without variables", () => {
      assert.equal('discovery' in forScript({}), false)
    })
  })

  it("ignores the variables of Kubernetes' Services and of the command", () => {
    const link = 'tcp://10.96.0.7:7400'
    const env = {
      SERVICE_HOST: '10.96.0.7',
      SERVICE_PORT: '7400',
      SERVICE_PORT_HTTP: '80',
      PORT: link,
      PORT_7400_TCP: link,
      PORT_7400_UDP_ADDR: '10.96.0.7',
      PORT_7400_TCP_PORT: '7400',
      PEERS_SERVICE_HOST: '10.96.0.8',
      KUBERNETES_PORT: link,
      TIMEOUT: '5s',
      UI_TOKEN: 'x',
      FENCING_TOKEN: '1',
    }
    assert.deepEqual([read(env), warnings], [{}, []])
  })
})
