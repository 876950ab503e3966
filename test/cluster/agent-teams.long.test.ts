import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { systemRandom } from '../../keeper/src/base/random.js'
import { newSealingKey } from '../../keeper/src/base/sealing.js'
import { KeeperClient } from '../../keeper/src/client/client.js'
import { tokenHash } from '../../keeper/src/model/records/access.js'
import { keeperCommand } from '../harness/command-line.js'
import { Deployment } from '../harness/deployment.js'
import { writeTree } from '../harness/tree.js'

const PASSWORD = 'BILLING-MARKER-PASSWORD'
const tokenOf = (name: string): string => `kpr_${name.padEnd(43, 'x')}`
const keys = mkdtempSync(join(tmpdir(), 'keeper-key-'))
let system: Deployment
let admin: KeeperClient

const as = (who: string, ...args: string[]) => keeperCommand(args, { ...system.env, KEEPER_TOKEN: tokenOf(who) })
const placed = async (target: string) => (await admin.call('deploy', 'Placements', { target })).placements
const filesWith = (text: string, ...folders: string[]): string =>
  spawnSync('grep', ['-rlF', '-D', 'skip', text, ...folders], { encoding: 'utf8' }).stdout

const tree = (source: string, files: Record<string, unknown>): Promise<string> =>
  writeTree(
    join(system.folder, source),
    Object.fromEntries(Object.entries(files).map(([name, value]) => [`${name}.json`, JSON.stringify(value)])),
  )

async function apply(who: string, files: Record<string, unknown>): Promise<string> {
  const { code, stdout, stderr } = await as(who, 'apply', await tree(who, files), '--source', who)
  expect(code, stderr).toBe(0)
  return stdout + stderr
}

const access = (onShared: string[]) => ({
  '_keeper/access': [
    { who: 'token:admin', may: ['all'] },
    ...['push', 'billing'].map((team) => ({
      who: `token:${team}`,
      may: ['read', 'publish', 'deploy'],
      on: [`${team}/`],
    })),
    { who: 'token:h-push', may: ['agent'], on: ['push/'] },
    { who: 'token:h-shared', may: ['agent'], on: onShared },
  ],
})

beforeAll(async () => {
  writeFileSync(join(keys, 'key'), newSealingKey(systemRandom), { mode: 0o600 })
  system = await Deployment.begin(1, { extra: ['--secret-key-file', join(keys, 'key')] })
  for (const name of ['admin', 'push', 'billing', 'h-push', 'h-shared'])
    await system.client.call('access', 'CreateToken', { name, hash: tokenHash(tokenOf(name)) })
  admin = new KeeperClient(system.cluster.endpoints, { token: tokenOf('admin') })
  await admin.call('secrets', 'Put', { name: 'billing/db', value: Buffer.from(PASSWORD) })
  await apply('admin', access(['push/', 'billing/']))
  await system.startAgent('h-push', [], { KEEPER_TOKEN: tokenOf('h-push') })
})

afterAll(async () => {
  admin?.close()
  await system?.end()
  rmSync(keys, { recursive: true })
})

test('a host runs, reads and keeps only what its line and its bindings give to a team', async () => {
  const [own, open] = [join(system.folder, 'srv/billing'), join(system.folder, 'srv')]
  mkdirSync(own)
  symlinkSync(own, join(open, 'link'))
  const script = `cat ${own}/api.json; exec sleep 600`
  const api = { command: ['sh', '-c', script], data: true, render: { 'billing/api': `${own}/api.json` } }
  const billing = {
    'billing/api': { url: 'redis://:${secret:billing/db}@db' },
    '_keeper/roles/billing/api': { deploy: api },
  }

  // Only the host of push is there.
  const planned = await as('billing', 'plan', await tree('billing', billing), '--source', 'billing')
  expect(planned.stdout + planned.stderr).toContain('billing/api has no host: the access file lets no host run it')
  await apply('billing', billing)
  const notAdmitted = [{ state: 'unplaced', reason: expect.stringMatching(/^the access file lets no host run it/) }]
  await expect.poll(() => placed('billing/api')).toMatchObject(notAdmitted)
  expect((await as('admin', 'access', 'check', 'token:h-push', 'agent', 'billing/api')).stdout).toMatch(/^no /)
  expect((await as('admin', 'access', 'check', 'token:h-push', 'agent', 'push/room')).stdout).toMatch(
    /^yes · by line 4/,
  )

  // The process joins with all labels that a host may have.
  const labels = Array.from({ length: 32 }, (_, at) => `l${at}=x`).join()
  await system.startAgent('h-shared', ['--allow-dir', `${own}=billing/`, '--label', labels], {
    KEEPER_TOKEN: tokenOf('h-shared'),
  })
  await expect.poll(() => placed('billing/api')).toMatchObject([{ host: 'h-shared', state: 'running' }])
  expect(readFileSync(`${own}/api.json`, 'utf8')).toContain(PASSWORD)
  expect((await as('billing', 'logs', 'api-0')).stdout).toContain('"redis://:***@db"')
  const folders = ['h-push', 'h-shared'].map((name) => join(system.folder, name))
  await expect.poll(() => filesWith(PASSWORD, system.folder)).toBe(`${own}/api.json\n`)
  expect(filesWith('billing', folders[0])).toBe('')
  expect(system.said).not.toContain(PASSWORD)

  const onShared = { command: ['sleep', '600'], place: { hosts: { host: 'h-shared' } } }
  const warned = await apply('push', {
    'push/writer': { n: 1 },
    '_keeper/roles/push/named': { deploy: { ...onShared, artefact: { from: own } } },
    '_keeper/roles/push/linked': { deploy: { ...onShared, artefact: { from: 'link' } } },
    '_keeper/roles/push/writer': { deploy: { ...onShared, render: { 'push/writer': 'link/api.json' } } },
  })
  expect(warned).toContain(`push/named has no host: h-shared: ${own} is in an --allow-dir of other roles`)
  const refused = { reason: expect.stringContaining('is in an --allow-dir of other roles') }
  await expect.poll(() => placed('cluster=push')).toMatchObject([refused, { ...refused, state: 'unplaced' }, refused])

  const hostsOf = async (who: string) => JSON.stringify((await as(who, 'host', 'list', '--output', 'json')).stdout)
  expect(await hostsOf('billing')).not.toContain('h-push')
  expect(await hostsOf('push')).toMatch(/^(?!.*srv\/billing).*h-push.*h-shared/)
  expect((await as('push', 'data', 'move', 'api-0', '--empty')).stderr).toContain('E_NOT_FOUND')
  expect((await as('push', 'data', 'remove', 'billing/api/api-0')).stderr).toContain('E_PERMISSION')
  expect((await as('billing', 'data', 'move', 'api-0', '--to', 'h-push', '--empty')).stderr).toContain(
    'keeps billing/api off h-push',
  )

  // The line is narrowed while the agent is away.
  const { token } = JSON.parse(readFileSync(join(folders[1], 'processes/billing,api,api-0/state.json'), 'utf8'))
  const asProcess = async () =>
    (await keeperCommand(['get', 'push/writer'], { ...system.env, KEEPER_TOKEN: token })).stderr
  expect(await asProcess()).toContain('E_PERMISSION')
  await system.killAgent('h-shared', 'SIGTERM')
  expect(await apply('admin', access(['push/']))).toContain('billing/api stops at once on h-shared')
  await expect
    .poll(() => placed('billing/api'))
    .toMatchObject([{ host: '', reason: expect.stringContaining('may not run billing/api') }])
  expect(await asProcess()).toContain('E_UNAUTHENTICATED')
  await system.startAgent('h-shared', [], { KEEPER_TOKEN: tokenOf('h-shared') })
  await expect.poll(() => system.pids('billing,api')).toEqual([])
})

test('a team puts only its own secrets into deploy.env, and only a host of the role gets them', async () => {
  const role = (secret) => ({
    '_keeper/roles/push/env': {
      deploy: {
        command: ['python3', '-c', 'import os, time; print(os.environ["PASSWORD"][::-1]); time.sleep(600)'],
        env: { PASSWORD: `\${secret:${secret}}` },
        place: { hosts: { host: 'h-push' } },
      },
    },
  })
  await admin.call('secrets', 'Put', { name: 'push/db', value: Buffer.from('push-password') })
  const foreign = await as('push', 'apply', await tree('push', role('billing/db')), '--source', 'push')
  expect(foreign.stderr).toMatch(/secret:billing\/db, which _keeper\/roles\/push\/env names at \/deploy\/env\/PASSWORD/)
  await apply('push', role('push/db'))
  await expect.poll(async () => (await as('push', 'logs', 'env-0')).stdout).toContain('drowssap-hsup')
  expect(filesWith('push-password', system.folder) + filesWith('push/db', join(system.folder, 'h-shared'))).toBe('')
})
