import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { Op } from '../../keeper/src/features/zookeeper/wire.js'
import { Code } from '../../keeper/src/store/tree/types.js'
import { type CertificateFiles, noCertificates, TestAuthority } from '../harness/certificates.js'
import { keeperCommand } from '../harness/command-line.js'
import { auth, children, create, exists, get, multi, numbered, set, ZkClient } from './client.js'
import { closedByServer, newClient, newFolder, newKeeper, portOf } from './servers.js'

const { noAuth } = Code

test('beyond loopback the port needs TLS or an explicit choice', async () => {
  // The keeper does not know this short form as loopback, and a failing test opens no port to the network.
  await expect(newKeeper(await newFolder(), '--listen-zookeeper', '127.1:0')).rejects.toThrow('E_INSECURE_LISTEN')
})

test.skipIf(noCertificates())('certificates and tokens give the paths of their lines, and no longer', async () => {
  const folder = await newFolder()
  const authority = new TestAuthority(folder, 'ca')
  const own = authority.sign('n1')
  const flags = ['--cert-file', own.cert, '--key-file', own.key, '--trusted-ca-file', authority.ca]
  const keeper = await newKeeper(join(folder, 'data'), ...flags, '--client-cert-auth', '--closed')
  const env: Record<string, string> = { KEEPER_ENDPOINTS: keeper.endpoint, KEEPER_CACERT: authority.ca }
  const run = async (...args: string[]) => {
    const { code, stdout, stderr } = await keeperCommand(args, env)
    expect(code, stdout + stderr).toBe(0)
    return stdout.trim()
  }
  const publish = (...lines: object[]) => {
    mkdirSync(join(folder, 'access/_keeper'), { recursive: true })
    const all = [
      { who: 'cert:admin', may: ['all'] },
      { who: 'token:app', may: ['read', 'write'], on: ['zk:/dc/app'] },
      ...lines,
    ]
    writeFileSync(join(folder, 'access/_keeper/access.yaml'), JSON.stringify(all))
    return run('apply', join(folder, 'access'))
  }
  const showing = (files?: CertificateFiles) => ({
    tls: {
      ca: readFileSync(authority.ca),
      ...(files && { cert: readFileSync(files.cert), key: readFileSync(files.key) }),
    },
  })
  env.KEEPER_TOKEN = await run('access', 'init', '--data-dir', join(folder, 'data'))
  const token = await run('token', 'create', 'app')
  await publish({ who: 'cert:reader', may: ['read'], on: ['zk:/'] })

  const admin = await newClient(keeper, showing(authority.sign('admin')))
  const acl = [{ scheme: 'x509', id: 'CN=admin', permissions: 31 }]
  expect(await admin.codes(create('/dc'), create('/own', '', 0, acl), get('/own'))).toEqual([0, 0, 0])
  const foreign = showing(new TestAuthority(folder, 'other').sign('admin'))
  await expect(ZkClient.connect(portOf(keeper), foreign)).rejects.toThrow('connection lost')

  const nobody = await newClient(keeper, showing())
  expect(await nobody.codes(exists('/'), create('/x'), numbered(Op.addWatch, '/', 1))).toEqual([noAuth, noAuth, noAuth])
  expect(await nobody.codes(auth('keeper', 'wrong'))).toEqual([Code.authFailed])

  const app = await newClient(keeper, showing())
  expect(await app.codes(auth('keeper', token), exists('/'), exists('/dc'), create('/dc/app'))).toEqual([0, 0, 0, 0])
  for (const request of [children('/dc'), exists('/dc', true), exists('/own'), create('/dc/apple')])
    expect(await app.codes(request)).toEqual([noAuth])
  // It would make /dc/app0000000001.
  expect(await app.codes(create('/dc/app', '', 2))).toEqual([noAuth])
  await app.must(multi(create('/dc/app/a'), create('/dc/b')))
  expect([await admin.names('/dc'), await admin.names('/dc/app')]).toEqual([['app'], []])

  const reader = await newClient(keeper, showing(authority.sign('reader')))
  expect(await reader.codes(get('/dc', true), set('/dc', ''), get('/own'))).toEqual([0, noAuth, noAuth])
  await publish()
  await closedByServer(reader)
  expect(await app.codes(get('/dc/app'))).toEqual([0])
  await run('token', 'revoke', 'app')
  await closedByServer(app)
})

test.skipIf(noCertificates())('the port is plain, or asks for no certificate, beside a mutual gRPC port', async () => {
  const folder = await newFolder()
  const authority = new TestAuthority(folder, 'ca')
  const { cert, key } = authority.sign('n1')
  const flags = ['--cert-file', cert, '--key-file', key, '--trusted-ca-file', authority.ca, '--client-cert-auth']
  const exposed = [...flags, '--zookeeper-tls', 'off', '--listen-zookeeper', '127.1:0']
  await expect(newKeeper(join(folder, 'open'), ...exposed)).rejects.toThrow(
    '--closed (docs/operating/access.md) or --zookeeper-tls mutual',
  )
  await newKeeper(join(folder, 'open'), ...exposed, '--closed')
  const [plain, secure] = await Promise.all([
    newKeeper(join(folder, 'off'), ...flags, '--zookeeper-tls', 'off'),
    newKeeper(join(folder, 'on'), ...flags, '--zookeeper-tls', 'on'),
  ])
  const tls = { ca: readFileSync(authority.ca) }
  for (const zk of [await newClient(plain), await newClient(secure, { tls })])
    expect(await zk.codes(create('/a'))).toEqual([0])
  await expect(ZkClient.connect(portOf(secure))).rejects.toThrow('connection lost')
  await expect.poll(() => secure.errorOutput).toMatch(/"127\.0\.0\.1:\d+".*--zookeeper-tls off/)
  await expect(ZkClient.connect(portOf(plain), { tls })).rejects.toThrow('connection lost')
  await expect.poll(() => plain.errorOutput).toContain('TLS to a plain port')
})
