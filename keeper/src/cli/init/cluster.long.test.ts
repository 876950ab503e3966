import { X509Certificate } from 'node:crypto'
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { parse } from 'yaml'
import { addHosts, createCluster, renewHosts } from './cluster.js'
import { withHosts } from './hosts.js'
import { zooKeeperLines } from './texts.js'

const ACCESS = 'admin/access/_keeper/access.yaml'
let folder: string
beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'keeper-init-'))
  const keepers = ['n1=10.0.0.1,n2=b.example', 'n3=[fd00::3]:7500']
  await createCluster(folder, { keepers, alias: ['*.svc.example'], agents: ['10.0.0.1,h2=10.0.0.5'] }, 365)
})
afterEach(() => rmSync(folder, { recursive: true }))

const read = (path: string): string => readFileSync(join(folder, path), 'utf8')
const certificate = (path: string): X509Certificate => new X509Certificate(read(path))
const isSigned = (path: string, ca: string): boolean => certificate(path).verify(certificate(ca).publicKey)
const everything = (): Record<string, string> =>
  Object.fromEntries(
    readdirSync(folder, { recursive: true, encoding: 'utf8' })
      .filter((path) => statSync(join(folder, path)).isFile())
      .map((path) => [path, read(path)]),
  )
const changedSince = (before: Record<string, string>): string[] =>
  Object.keys(before)
    .filter((path) => read(path) !== before[path])
    .sort()

test('each host gets its own keys, from separate CAs for clients and peers', () => {
  const keys = Object.keys(everything()).filter((path) => path.endsWith('.key'))
  for (const path of keys) expect(statSync(join(folder, path)).mode & 0o777, path).toBe(0o600)
  expect(keys.filter((path) => /^h2|-ca/.test(path)).sort()).toEqual([
    'admin/clients-ca.key',
    'admin/peers-ca.key',
    'h2/agent.key',
  ])
  expect(new Set(['admin', 'n1', 'n2', 'n3'].map((name) => read(`${name}/secret.key`))).size).toBe(1)
  const asPeer = ['peers', 'clients', 'agent'].map((file) => isSigned(`n1/${file}.pem`, 'n2/peers-ca.pem'))
  expect(asPeer).toEqual([true, false, false])
  // An agent cannot pose as a keeper to clients.
  expect(certificate('n1/agent.pem')).toMatchObject({ subject: 'CN=n1', keyUsage: ['1.3.6.1.5.5.7.3.2'] })
  expect(certificate('n3/peers.pem').checkIP('fd00::3')).toBeDefined()
  expect(certificate('n2/clients.pem').checkHost('a.svc.example')).toBeDefined()
  expect(parse(read('n2/keeper.yaml'))).toMatchObject({
    listenPeer: '0.0.0.0:7401',
    advertisePeer: 'b.example:7401',
    initialCluster: 'n1=10.0.0.1:7401,n2=b.example:7401,n3=[fd00::3]:7501',
    closed: true,
  })
})

test('add keeps what is there, and appends to the access file as the user left it', async () => {
  writeFileSync(join(folder, ACCESS), `${read(ACCESS)}# mine`)
  const before = everything()
  const agent = { agents: ['b.example'], team: ['push'], allowDir: ['/srv/a "b" 5%$c'] }
  await addHosts(folder, { ...agent, keepers: ['n4=10.0.0.7'], clients: ['room.push'] }, 30)
  expect(changedSince(before)).toEqual([ACCESS, 'admin/cluster.json'])
  expect(read(ACCESS)).toContain('# mine\n')
  expect(parse(read(ACCESS)).at(-1)).toEqual({ who: 'cert:n2', may: ['agent'], on: ['push/'] })
  expect(read('n2/keeper-agent.service')).toMatch(/--name n2 .* --allow-dir "\/srv\/a \\"b\\" 5%%\$\$c"\n/)
  expect(parse(read('n4/keeper.yaml'))).toMatchObject({ join: '10.0.0.1:7401' })
  expect(read('n4/secret.key')).toBe(read('n1/secret.key'))
  expect(isSigned('room.push/client.pem', 'n1/clients-ca.pem')).toBe(true)

  rmSync(join(folder, ACCESS))
  const { missingLines } = await addHosts(folder, { agents: ['h9=10.0.0.9'] }, 30)
  expect(missingLines).toEqual([`- { who: 'cert:h9', may: [agent] }\n`])
})

test('renew replaces only keys and certificates, and extended CAs accept the old ones', async () => {
  const before = everything()
  await renewHosts(folder, ['h2'], 90, false)
  expect(changedSince(before)).toEqual(['h2/agent.key', 'h2/agent.pem'])
  await renewHosts(folder, [], 90, true)
  expect(changedSince(before).filter((path) => !/\.(?:pem|key)$/.test(path) || /secret|-ca\.key/.test(path))).toEqual(
    [],
  )
  const [old, ca] = [new X509Certificate(before['n1/peers.pem'] ?? ''), certificate('n2/peers-ca.pem')]
  expect(ca.toString()).not.toBe(before['n2/peers-ca.pem'])
  expect([old.checkIssued(ca), old.verify(ca.publicKey)]).toEqual([true, true])
})

test('each keeper gets a backup with a certificate and an access line of its own', () => {
  expect(certificate('n2/backup.pem')).toMatchObject({ subject: 'CN=backup@n2', keyUsage: ['1.3.6.1.5.5.7.3.2'] })
  expect(parse(read(ACCESS))).toContainEqual({ who: 'cert:backup@n2', may: ['backup'] })
  expect(read('n2/keeper-backup.service')).toContain('KEEPER_ENDPOINTS=b.example:7400,10.0.0.1:7400,[fd00::3]:7500\n')
  expect(Object.keys(everything()).filter((path) => /^h2\/.*backup/.test(path))).toEqual([])
})

test.each([
  ['renew', () => renewHosts(folder, [], 90, false)],
  ['add', () => addHosts(folder, { agents: ['b.example'] }, 90)],
])('%s gives a folder of 0.12.0 the new install.sh and the backup, once', async (_, change) => {
  const fresh = everything()
  const backup = Object.keys(fresh).filter((path) => /^n2\/.*backup/.test(path))
  for (const path of backup) rmSync(join(folder, path))
  writeFileSync(join(folder, 'n2/install.sh'), 'npm install')
  writeFileSync(join(folder, ACCESS), read(ACCESS).replace(/.*backup@n2.*\n/, ''))
  expect(await change()).toMatchObject({ hasNewAccess: true })
  expect(Object.keys(everything())).toEqual(expect.arrayContaining(backup))
  expect(read('n2/install.sh')).toBe(fresh['n2/install.sh'])
  expect(await renewHosts(folder, [], 90, false)).toMatchObject({ hasNewAccess: false, missingLines: [] })
  expect(read(ACCESS).match(/backup@n2/g)).toHaveLength(1)
})

test('a refused command changes no file', async () => {
  writeFileSync(join(folder, 'n2/agent.key'), 'mine')
  const before = everything()
  await expect(createCluster(folder, { keepers: ['10.0.0.1'] }, 1)).rejects.toThrow('has a cluster already')
  await expect(addHosts(folder, { agents: ['10.0.0.8,b.example'] }, 1)).rejects.toThrow('agent.key exists')
  await expect(addHosts(folder, { keepers: ['10.0.0.1'] }, 1)).rejects.toThrow('n1 has its keeper already')
  await expect(renewHosts(folder, ['n1', 'n9'], 1, false)).rejects.toThrow('has no n9')
  await expect(renewHosts(folder, [], 4_000, false)).rejects.toThrow('renew --ca')
  expect(everything()).toEqual(before)
})

test('wrong names, addresses and options are refused', () => {
  const refused = [
    [{ keepers: ['../x=10.0.0.1'] }, 'is not a valid name'],
    [{ keepers: ['Admin=10.0.0.1'] }, 'is taken'],
    [{ clients: ['c'.repeat(65)] }, 'is not a valid name'],
    [{ keepers: ['10.0.0.256'] }, 'expected [NAME=]ADDRESS'],
    [{ keepers: ['0.0.0.0'] }, 'expected [NAME=]ADDRESS'],
    [{ keepers: ['10.0.0.1,'] }, 'expected [NAME=]ADDRESS'],
    [{ keepers: ['a:7400,a:7401'] }, 'two keepers would listen on a:7401'],
    [{ keepers: ['n1=a'], agents: ['n1=b'] }, 'choose another name'],
    [{ agents: ['a:1'] }, 'has no port'],
    [{ agents: ['a'], allowUser: ['keeper'] }, 'can read a keeper’s keys'],
    [{ agents: ['a'], allowDir: ['/a\nExecStart=b'] }, 'an absolute path'],
    [{ agents: ['a'], label: ['role=x'] }, 'does not set itself'],
    [{ keepers: ['a'], team: ['push'] }, 'describe the hosts of --agents'],
  ] as const
  for (const [options, reason] of refused) expect(() => withHosts([], options)).toThrow(reason)
  expect(withHosts([], { clients: ['c'.repeat(64)] })).toHaveLength(1)
})

test('--zookeeper gives the port to the keepers of before and after, and keeps their files', async () => {
  const before = everything()
  const port = { zookeeper: true, zookeeperTls: 'off', zookeeperMaxTimeout: '90s' }
  for (const wrong of [{ zookeeperTls: 'off' }, { zookeeper: 'cluster' }, { ...port, zookeeperMaxRequest: '1TiB' }])
    await expect(addHosts(folder, wrong, 30)).rejects.toMatchObject({ code: 'E_INVALID_ARGUMENT' })
  const { lackingPort } = await addHosts(folder, port, 30)
  expect(lackingPort.map((host) => parse(zooKeeperLines(host)).listenZookeeper)).toEqual([
    '10.0.0.1:2181',
    '0.0.0.0:2181',
    '[fd00::3]:2181',
  ])
  expect(changedSince(before)).toEqual(['admin/cluster.json'])
  await addHosts(folder, { keepers: ['n4=10.0.0.1:7600'] }, 30)
  expect(parse(read('n4/keeper.yaml'))).toMatchObject({
    listenZookeeper: '10.0.0.1:2182',
    zookeeperTls: 'off',
    zookeeperMaxTimeout: '90s',
  })
})

test('a new cluster with --zookeeper has the port with TLS', async () => {
  await createCluster(join(folder, 'new'), { keepers: ['n1=10.0.0.1'], zookeeper: '2281' }, 30)
  const options = parse(read('new/n1/keeper.yaml'))
  expect([options.listenZookeeper, options.zookeeperTls]).toEqual(['10.0.0.1:2281', undefined])
})
