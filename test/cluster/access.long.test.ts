import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { get } from 'node:https'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { type JoinOptions, Keeper } from '@keeper/sdk'
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'
import { silentLogger } from '../../keeper/src/base/logger.js'
import { KeeperClient } from '../../keeper/src/client/client.js'
import { tokenHash } from '../../keeper/src/model/records/access.js'
import { noCertificates, TestAuthority } from '../harness/certificates.js'
import { keeperCommand } from '../harness/command-line.js'
import { KeeperProcess, until } from '../harness/keeper-process.js'

const accessFile = `
- { who: 'token:admin', may: [all] }
- { who: 'token:ci', may: [read, publish], on: [push/] }
- { who: 'token:ci', may: [deploy], on: [push/gate] }
- { who: 'token:writer', may: [publish], on: [push/] }
- { who: 'token:oncall*', may: [read, undo, command], on: [push/] }
- { who: 'token:jobs', may: [join], as: push/job }
- { who: 'token:jobs', may: [read, write], on: ['kv:jobs/'] }
- { who: 'cert:room*.push', may: [join], as: push/room }
`
const denied = { code: 'E_PERMISSION' }
/** A watch must open before its token ends, also on a busy machine. */
const endingTokenTtlMs = 15_000

describe.skipIf(noCertificates())('a cluster with an access file', () => {
  let folder: string
  let authority: TestAuthority
  let keeper: KeeperProcess
  const cleanups: (() => unknown)[] = []

  function write(files: Record<string, string>, below = '') {
    for (const [path, text] of Object.entries(files)) {
      mkdirSync(dirname(join(folder, below, path)), { recursive: true })
      writeFileSync(join(folder, below, path), text, { mode: 0o600 })
    }
  }
  // The text of each token here is its name.
  const cli = (token: string, ...args: string[]) =>
    keeperCommand(args, {
      KEEPER_ENDPOINTS: keeper.ready.client,
      KEEPER_CACERT: authority.ca,
      KEEPER_TOKEN: token,
    })
  async function done(token: string, ...args: string[]) {
    const { code, stdout, stderr } = await cli(token, ...args)
    expect(code, `${args.join(' ')}: ${stdout}${stderr}`).toBe(0)
    return stdout
  }
  function applying(source: string, files: Record<string, string>) {
    rmSync(join(folder, source), { recursive: true, force: true })
    write(files, source)
    return ['apply', join(folder, source), '--source', source]
  }
  function as(token: string | undefined, files = {}) {
    const client = new KeeperClient([keeper.ready.client], { token, tls: { ca: authority.ca, ...files } })
    cleanups.push(() => client.close())
    return client
  }
  const create = (name: string, ttlMs = 0, by = 'admin') =>
    as(by).call('access', 'CreateToken', { name, hash: tokenHash(name), ttlMs })
  async function joined(path: string, options: JoinOptions) {
    const [cluster = '', role = '', instance = ''] = path.split('/')
    const tls = { ca: authority.ca, ...options.tls }
    const endpoints = [keeper.ready.client]
    const one = await Keeper.join({
      ...options,
      cluster,
      role,
      instance,
      tls,
      endpoints,
      stateDir: false,
      logger: silentLogger,
    })
    cleanups.push(() => one.leave())
    return one
  }
  const http = (token: string, path: string) =>
    new Promise((resolve) => {
      const options = { ca: readFileSync(authority.ca), headers: { authorization: `Bearer ${token}` }, agent: false }
      get(`https://${keeper.ready.http}${path}`, options, (answer) => resolve(answer.resume().statusCode))
    })
  const openssl = (words: string) =>
    execFileSync('openssl', `ca -config ca.cnf -cert ca.pem -keyfile ca.key ${words}`.split(' '), {
      cwd: folder,
      stdio: 'pipe',
    })

  beforeAll(async () => {
    vi.stubEnv('KEEPER_AUTHOR', 'li')
    folder = mkdtempSync(join(tmpdir(), 'keeper-access-'))
    authority = new TestAuthority(folder, 'ca')
    write({
      'ca.cnf': '[ca]\ndefault_ca=own\n[own]\ndatabase=index\ndefault_md=sha256\ndefault_crl_days=1\n',
      index: '',
    })
    openssl('-gencrl -out crl.pem')
    await keeperCommand(['secret', 'keygen', join(folder, 'seal')])
    const { cert, key } = authority.sign('n1')
    const tls = ['--cert-file', cert, '--key-file', key, '--client-cert-auth', '--trusted-ca-file', authority.ca]
    const files = ['--client-crl-file', join(folder, 'crl.pem'), '--secret-key-file', join(folder, 'seal')]
    keeper = await KeeperProcess.start({ dataDir: join(folder, 'data'), extra: ['--closed', ...tls, ...files] })
    const init = (await done('', 'access', 'init', '--data-dir', join(folder, 'data'))).trim()
    await Promise.all(['admin', 'ci', 'oncall', 'jobs'].map((name) => create(name, 0, init)))
    await done(init, ...applying('access', { '_keeper/access.yaml': accessFile }))
    await as('admin').call('secrets', 'Put', { name: 'hidden-db', value: Buffer.from('password') })
    await done('ci', ...applying('push', { 'push/room.yaml': 'size: 1' }))
    await done('admin', ...applying('hidden', { 'hidden/api.yaml': `db: \${secret:hidden-db}\nword: classified` }))
    await (await joined('hidden/api/hidden-1', { token: 'admin' })).config('hidden/api')
    await as('admin').call('operations', 'SetStopped', { target: 'hidden/api', stopped: true })
    await done('admin', 'kv', 'put', 'hidden/key', 'x')
  })

  afterAll(async () => {
    await Promise.allSettled(cleanups.map((one) => one()))
    await keeper?.kill('SIGKILL')
    rmSync(folder, { recursive: true, force: true })
  })

  test('refuses a wrong token, no proof, and a certificate of another CA', async () => {
    const status = (client: KeeperClient) => client.call('cluster', 'Status', {})
    await expect(status(as('wrong'))).rejects.toMatchObject({ code: 'E_UNAUTHENTICATED' })
    await expect(status(as(undefined))).rejects.toMatchObject({ code: 'E_UNAUTHENTICATED' })
    const foreign = new TestAuthority(folder, 'other').sign('room.push')
    await expect(status(as(undefined, foreign))).rejects.toMatchObject({ code: 'E_TLS' })
    await expect(joined('push/room/x', { token: 'wrong' })).rejects.toMatchObject({ code: 'E_UNAUTHENTICATED' })
  })

  test('lets a process join only as its role, and tells it nothing of other configs', async () => {
    const tls = authority.sign('room.push')
    await expect(joined('hidden/api/x', { tls })).rejects.toThrow(
      'cert:room.push lacks the permission join on hidden/api',
    )
    const room = await joined('push/room/room-1', { tls })
    expect((await room.config('push/room')).value).toEqual({ size: 1 })
    for (const name of ['hidden/api', 'hidden/none', '_keeper/access'])
      await expect(room.config(name)).rejects.toMatchObject(denied)
    await expect(room.kv.get('jobs/1')).rejects.toMatchObject(denied)
    await expect(room.command('push/room', 'flush')).rejects.toMatchObject(denied)
    await expect(room.lock('jobs/1')).rejects.toMatchObject(denied)
    const paths = ['/v1/configs/push/room', '/v1/configs/hidden/api', '/v1/configs/hidden/none', '/metrics']
    expect(await Promise.all(paths.map((path) => http('ci', path)))).toEqual([200, 403, 403, 403])
    expect(await http('jobs', '/v1/configs/hidden/api?as=cluster=hidden,role=api')).toBe(403)
  })

  test('refuses a range, a watch, a transaction and a lease that touch a forbidden key', async () => {
    const { kv } = await joined('push/job/job-1', { token: 'jobs' })
    const puts = await Promise.allSettled([kv.put('jobs/1', 'a'), kv.put('hidden/key', 'b')])
    expect(puts).toMatchObject([{ status: 'fulfilled' }, { reason: denied }])
    await expect(kv.watch({ prefix: 'job' })[Symbol.asyncIterator]().next()).rejects.toMatchObject(denied)
    expect(await done('jobs', 'kv', 'get', 'jobs/', '--prefix')).toContain('jobs/1')
    const [own, other] = [{ key: Buffer.from('jobs/2') }, { key: Buffer.from('hidden/key') }]
    await expect(as('jobs').call('kv', 'Range', { ...own, rangeEnd: Buffer.from([0]) })).rejects.toMatchObject(denied)
    for (const txn of [{ compares: [other] }, { failure: [{ range: other }] }, { failure: [{ delete: other }] }])
      await expect(as('jobs').call('kv', 'Txn', { txn: { ...txn, success: [{ put: own }] } })).rejects.toMatchObject(
        denied,
      )
    expect(await kv.get('jobs/2')).toBeUndefined()
    const { id } = await as('admin').call<{ id: string }>('kv', 'LeaseGrant', { ttlSeconds: 600 })
    await as('admin').call('kv', 'Txn', { txn: { success: [{ put: { ...other, lease: id } }] } })
    await expect(as('jobs').call('kv', 'LeaseRevoke', { id })).rejects.toMatchObject(denied)
  })

  test.each(['status', 'events', 'ledger', 'ps', 'history --changesets'])(
    'shows no hidden name in keeper %s',
    async (command) => {
      expect(await done('admin', ...command.split(' '), '--output', 'json')).toContain('hidden')
      expect(await done('oncall', ...command.split(' '), '--output', 'json')).not.toContain('hidden')
    },
  )

  test('refuses a change set with one forbidden name, a foreign secret or a foreign reference', async () => {
    const refusal = async (source: string, files: Record<string, string>) =>
      (await cli('ci', ...applying(source, { 'push/room.yaml': 'size: 2', ...files }))).stderr
    expect(await refusal('push', { 'other/api.yaml': 'a: 1' })).toContain('lacks the permission publish on other/api')
    expect(await refusal('push', { '_keeper/roles/push/room.yaml': 'slots: 1' })).toContain('deploy on push/room')
    expect(await refusal('push', { 'push/job.yaml': `a: \${secret:hidden-db}` })).toContain('on secret:hidden-db')
    const artefact = { from: 'https://127.0.0.1/gate', sha256: 'a'.repeat(64), login: `\${secret:hidden-db}` }
    const gate = JSON.stringify({ deploy: { command: ['./gate'], artefact } })
    expect(await refusal('push', { '_keeper/roles/push/gate.json': gate })).toContain('on secret:hidden-db')
    expect(await refusal('access', {})).toMatch(/E_PERMISSION|E_NOT_OWNER/)
    const { revision } = await as('ci').call<{ revision: string }>('configs', 'Get', { name: 'push/room' })
    const edit = await as('ci').stream('changes', 'Edit')
    await edit.write({ header: { name: 'push/room', baseRevision: revision, reason: 'x', dryRun: true } })
    await edit.write({
      file: { path: 'push/room.yaml', bytes: Buffer.from(`a: \${ref:hidden/api#/word}`), last: true },
    })
    edit.end()
    const { value } = await edit[Symbol.asyncIterator]().next()
    expect(value).toMatchObject({ ok: false })
    expect(JSON.stringify(value)).not.toMatch(/classified|cluster=hidden/)
    for (const target of ['hidden-1', 'nobody-1'])
      await expect(as('oncall').call('operations', 'SetStopped', { target })).rejects.toThrow(`command on ${target}`)
  })

  test('tells a client that waits the reason of a process only if it may read the role', async () => {
    const files = (size) => ({ 'push/room.yaml': `size: ${size}` })
    await create('writer')
    const reader = await joined('push/room/reader-1', { token: 'admin' })
    await reader.config('push/room')
    await done('admin', 'stop', 'push/room/reader-1', '--reason', 'classified')
    const waited = async (token, size) => (await cli(token, ...applying('push', files(size)), '--wait', '100%')).stderr
    expect(await waited('writer', 21)).toMatch(/reader-1 .*skipped, stopped: the reason needs the permission read/)
    expect(await waited('ci', 22)).toMatch(/reader-1 .*skipped, stopped: .*classified/)
    await reader.leave()
  })

  test('fails a repeated `apply --wait` also for a client that may not read the ledger or a role file', async () => {
    const files = { 'push/room.yaml': 'size: 23' }
    const reader = await joined('push/room/picky-1', { token: 'admin' })
    await reader.config('push/room', { validate: ({ size }) => size !== 23 })
    await done('admin', ...applying('push', files), '--now')
    const waited = (more = {}) => cli('writer', ...applying('push', { ...files, ...more }), '--wait', '100%')
    const failed = {
      code: 5,
      stderr: expect.stringMatching(/read to see a rollout of push\/room.*picky-1 .*rejected/s),
    }
    expect(await waited()).toMatchObject(failed)
    const role = { '_keeper/roles/push/other.yaml': 'drain: 5s' }
    await done('admin', ...applying('push', { ...files, ...role }))
    expect(await waited(role)).toMatchObject(failed)
    await reader.leave()
    await done('admin', ...applying('push', files))
  })

  test('writes the principal beside the author of a change, a hold and a command', async () => {
    await done('ci', ...applying('push', { 'push/room.yaml': 'size: 3' }), '--wait', '100%')
    await done('oncall', 'undo', 'push/room', '--reason', 'too many')
    await cli('oncall', 'cmd', 'push/room', 'flush', '--timeout', '100ms')
    expect(await done('oncall', 'history', 'push/room')).toContain('li (token:ci)')
    expect(await done('oncall', 'history', 'push/room', '--output', 'json')).toContain('"principal":"token:ci"')
    expect(await done('oncall', 'status')).toMatch(/push\/room.*\(token:oncall\)/)
    expect(await done('oncall', 'cmd', 'list')).toMatch(/flush.*\(token:oncall\)/)
    const events = (await done('admin', 'events', '--by', 'token:ci', '--output', 'json')).trim().split('\n')
    expect(new Set(events.map((line) => JSON.parse(line).principal))).toEqual(new Set(['token:ci']))
  })

  test('ends the watch and the long poll of a token that is revoked or has ended', async () => {
    const watching = async (token: string) => {
      const values = (await as(token).watch('configs', 'Watch', { name: 'push/room' }))[Symbol.asyncIterator]()
      const { revision } = (await values.next()).value as { revision: string }
      const poll = http(token, `/v1/configs/push/room?after=${revision}&wait=50s`)
      return { ends: Promise.all([values.next().catch(({ code }) => code), poll]) }
    }
    await create('oncall-short', endingTokenTtlMs)
    const short = await watching('oncall-short')
    const revoked = await watching((await done('admin', 'token', 'create', 'oncall-gone')).trim())
    await done('admin', 'token', 'revoke', 'oncall-gone')
    for (const { ends } of [short, revoked]) expect(await ends).toEqual(['E_UNAUTHENTICATED', 401])
    expect(await done('admin', 'token', 'list')).toMatch(/oncall-gone +revoked.*\noncall-short +ended/)
  })

  test('ends the session of a revoked certificate and of a removed line, and no other', async () => {
    await joined('push/room/room-2', { tls: authority.sign('room2.push') })
    const admin = as('admin')
    const connected = async () => {
      const { processes } = await admin.call('operations', 'List', { sessionsOnly: true })
      const instances = processes.flatMap(({ role, session }) => (role.startsWith('push/') && session) || [])
      return instances.flatMap((one) => (one.connected ? one.identity.instance : [])).sort()
    }
    expect(await connected()).toEqual(['job-1', 'room-1', 'room-2'])
    openssl('-revoke ca-room2.push.pem')
    openssl('-gencrl -out crl.pem')
    await until('room-2 to be cut off', async () => !(await connected()).includes('room-2'))
    await done('admin', ...applying('access', { '_keeper/access.yaml': accessFile.replace(/.*push\/job.*/, '') }))
    expect(await connected()).toEqual(['room-1'])
    await done('admin', 'undo', '_keeper/access', '--reason', 'jobs are needed')
    await until('job-1 to come back', async () => (await connected()).includes('job-1'))
    await done('admin', 'release', '_keeper/access')
  })

  test('refuses a file that locks everybody out, and parks its removal', async () => {
    const file = `${accessFile}- { who: 'token:adm*', may: [] }`
    const locked = await cli('admin', ...applying('access', { '_keeper/access.yaml': file }))
    expect(locked).toMatchObject({ code: 3, stderr: expect.stringContaining('nobody could change it') })
    expect((await cli('admin', ...applying('access', { 'other/api.yaml': 'a: 1' }))).code).toBe(4)
  })
})
