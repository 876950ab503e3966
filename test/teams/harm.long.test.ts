/** What a change does to other teams and to agents, and what each of them learns of it. */

import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Keeper, silentLogger } from '@keeper/sdk'
import { expect, onTestFinished, test } from 'vitest'
import { KeeperClient } from '../../keeper/src/client/client.js'
import { pieces } from '../../keeper/src/client/send-tree.js'
import { tree } from '../../keeper/src/compiler/testing/tree.js'
import { tokenHash } from '../../keeper/src/model/records/access.js'
import { HIDDEN_REASON } from '../../keeper/src/model/revert-reasons.js'
import { keeperCommand } from '../harness/command-line.js'
import { Deployment } from '../harness/deployment.js'
import { writeTree } from '../harness/tree.js'

const QUOTE = 'no such account'
const OF_BILLING = new RegExp(`${QUOTE}|billing-1`)
const lines = [
  { who: 'token:admin', may: ['all'] },
  { who: 'token:push', may: ['read'], on: ['push/'] },
  { who: 'token:both', may: ['read'], on: ['push/', 'billing/'] },
  { who: 'token:ci', may: ['read'], on: ['push/', 'secret:account'] },
  { who: 'token:ci', may: ['publish', 'deploy', 'undo'], on: ['push/', 'billing/'] },
  { who: 'token:service', may: ['join'], as: 'push/web' },
  { who: 'token:service', may: ['join'], as: 'billing/web' },
  { who: 'token:h1', may: ['agent'] },
]

const filesOf = (account: string, roleFile: string) => ({
  'push/web.yaml': `account: ${account}`,
  'billing/web.yaml': `account: ${account}`,
  '_keeper/roles/push/web.yaml': roleFile,
  '_keeper/roles/billing/web.yaml': roleFile,
})

/** The text of each token is its name. The process of billing refuses the account `bad`. */
async function scene(roleFile) {
  const keys = await mkdtemp(join(tmpdir(), 'keeper-keys-'))
  onTestFinished(() => rm(keys, { recursive: true }))
  await writeFile(join(keys, 'key'), Buffer.alloc(32, 7).toString('base64'), { mode: 0o600 })
  const site = await Deployment.begin(1, { extra: ['--secret-key-file', join(keys, 'key')] })
  onTestFinished(() => site.end())
  for (const name of ['admin', 'push', 'both', 'ci', 'service', 'h1'])
    await site.client.call('access', 'CreateToken', { name, hash: tokenHash(name) })
  const run = async (token, ...args) => {
    const env = args.includes('--site')
      ? { KEEPER_SITES: join(site.folder, 'sites.yaml') }
      : { ...site.env, KEEPER_TOKEN: token }
    const { code, stdout, stderr } = await keeperCommand(args, env)
    return `${code} ${stdout}${stderr}`
  }
  const access = (some) => writeTree(join(site.folder, 'access'), { '_keeper/access.json': JSON.stringify(some) })
  const configs = (account) => writeTree(join(site.folder, 'config'), filesOf(account, roleFile))
  expect(await run('admin', 'apply', await access(lines), '--source', 'access')).toMatch(/^0 /)
  expect(await run('admin', 'apply', await configs('good'), '--source', 'git')).toMatch(/^0 /)
  const { endpoints } = site.cluster
  const start = async (cluster: string, number = 1) => {
    const one = await Keeper.join({
      cluster,
      role: 'web',
      instance: `${cluster}-${number}`,
      endpoints,
      token: 'service',
      stateDir: false,
      logger: silentLogger,
    })
    onTestFinished(() => one.leave())
    await one.config(`${cluster}/web`, {
      validate({ account }) {
        if (cluster === 'billing' && account === 'bad') throw new Error(QUOTE)
      },
    })
    return one
  }
  await start('push')
  const billing = await start('billing')
  const sites = { sites: { bj: { endpoints, tokenFile: 'admin.token' } }, waves: ['bj'] }
  await writeTree(site.folder, { 'sites.yaml': JSON.stringify(sites), 'admin.token': 'admin' })
  const inWaves = ['--site', 'all', '--watch', '1s']
  const clientOf = (token) => {
    const client = new KeeperClient(endpoints, { token })
    onTestFinished(() => client.close())
    return client
  }
  return { site, run, clientOf, start, billing, access, configs, inWaves }
}

const views = ['status', 'events', 'history push/web', 'history --changesets', 'explain push/web']
const pages = ['now', 'events', 'config?name=push/web', 'history?name=push/web']
const writers = ['ci', 'admin']

/** The first token may not read billing, and the second may. */
async function expectGuarded(way: string, read: (token: string) => Promise<string>, tokens = ['push', 'both']) {
  const [hidden, shown] = await Promise.all(tokens.map(read))
  expect(shown, way).toContain(QUOTE)
  expect(shown, way).not.toContain(HIDDEN_REASON)
  expect(hidden, way).toContain(HIDDEN_REASON)
  expect(hidden, way).not.toMatch(OF_BILLING)
}

async function textOf(stream: AsyncIterable<object>): Promise<string> {
  let text = ''
  for await (const one of stream) text += JSON.stringify(one)
  return text
}

test.each([
  ['its rollout', 'rollout: { watch: 10s }', [...views, 'rollout --all'], [...pages, 'problems', 'rollouts']],
  ['waves', '{}', views, pages],
])('only readers of the role learn why %s took a change back', async (by, roleFile, commands, routes) => {
  const { site, run, clientOf, configs, inWaves } = await scene(roleFile)
  const how = by === 'waves' ? inWaves : ['--wait']
  expect(await run('admin', 'apply', await configs('bad'), '--source', 'git', ...how)).toMatch(/^5 /)
  if (by !== 'waves') await expect.poll(() => run('push', 'status')).toContain('A change of push/web went back')
  for (const command of commands)
    await expectGuarded(command, (token) => run(token, ...command.split(' '), '--output', 'json'))
  for (const route of routes) {
    const url = `http://${site.cluster.process(site.cluster.names[0]).ready.http}/v1/console/${route}`
    await expectGuarded(route, async (token) =>
      (await fetch(url, { headers: { authorization: `Bearer ${token}` } })).text(),
    )
  }
  const [{ id }] = (await clientOf('admin').call('control', 'ChangeSets', {})).sets
  const find = async (token) =>
    JSON.stringify(await clientOf(token).call('changes', 'FindChangeSet', { changeSet: id }))
  await expectGuarded('FindChangeSet', find, writers)
  const held = [await configs('bad # again'), '--source', 'git', '--output', 'json']
  for (const command of ['plan', 'apply'])
    await expectGuarded(command, (token) => run(token, command, ...held), writers)
  const refusal = await run('admin', 'apply', ...held, ...inWaves)
  expect(refusal).toMatch(/^4 .*"result":"refused".*"held":\[\{"name":"billing/s)
  expect(refusal).not.toMatch(OF_BILLING)
})

test('the error that ends the wait of an apply has the reason only for readers of the role', async () => {
  const roleFile = 'rollout: { steps: [1], watch: 10s }'
  const { clientOf, start } = await scene(roleFile)
  // It keeps half of the processes within reach, so the wait lasts until the change goes back.
  await start('billing', 2)
  const { files } = tree({ ...filesOf('good', roleFile), 'billing/web.yaml': 'account: bad' })
  const wait = async (token) => {
    const stream = await clientOf(token).stream('configs', 'Apply')
    await stream.write({ header: { source: 'git', waitShare: 0.5, release: ['billing/web'] } })
    for (const file of files.flatMap((one) => [...pieces(one)])) await stream.write({ file })
    stream.end()
    return textOf(stream).catch(String)
  }
  expect(await wait('admin')).toMatch(new RegExp(`went back: .*${QUOTE}`))
  expect(await wait('ci')).toContain(`went back: ${HIDDEN_REASON}`)
})

test('only readers of the role learn why a secret went back', async () => {
  const { run, clientOf, configs } = await scene('rollout: { watch: 100ms }')
  const admin = clientOf('admin')
  await admin.call('secrets', 'Put', { name: 'account', value: Buffer.from('good') })
  expect(await run('admin', 'apply', await configs(`\${secret:account}`), '--source', 'git', '--wait')).toMatch(/^0 /)
  await admin.call('secrets', 'RollOut', { name: 'account', value: Buffer.from('bad') })
  await expect.poll(() => run('admin', 'rollout', '--all')).toContain('went back')
  for (const command of ['secret list', 'history push/web', 'history --changesets', 'events', 'rollout --all'])
    await expectGuarded(command, (token) => run(token, ...command.split(' '), '--output', 'json'), writers)
})

test('the verdict of a running rollout names no instance of another role', async () => {
  const { run, clientOf, configs, billing } = await scene('rollout: { watch: 10m }')
  billing.health(() => Promise.reject(new Error(QUOTE)))
  await expect.poll(() => run('admin', 'ps')).toContain('unhealthy')
  const { revision } = JSON.parse(
    (await run('admin', 'apply', await configs('next'), '--source', 'git', '--output', 'json')).slice(2),
  )
  const request = { names: ['push/web'], revision, share: 1, settled: true, watchMs: 0 }
  const follow = async (token) => textOf(await clientOf(token).watch('changes', 'Follow', request))
  const watch = async (token) => {
    for await (const view of await clientOf(token).watch('rollouts', 'Watch', {})) return JSON.stringify(view)
  }
  for (const read of [follow, watch]) {
    await expect.poll(() => read('both')).toContain('"sickBefore":["billing-1"]')
    expect(await read('push')).not.toMatch(OF_BILLING)
  }
})

test('an access file names whom it shuts out, passes the limit, and is the suspect of their refusal', async () => {
  const { site, run, access } = await scene('{}')
  await site.startAgent('h1', [], { KEEPER_TOKEN: 'h1' })
  expect(await run('admin', 'plan', await access(lines.toReversed()), '--source', 'access')).toContain(
    '0 of 2 processes affected',
  )
  const folder = await access(lines.slice(0, -2))
  const options = ['--source', 'access', '--max-affected', '1%']
  const plan = await run('admin', 'plan', folder, ...options)
  expect(plan).toContain('2 of 3 processes affected')
  expect(plan).not.toContain('no change for')
  for (const output of [plan, await run('admin', 'apply', folder, ...options)]) {
    expect(output).toMatch(/^0 /)
    expect(output).not.toContain('parked')
    expect(output).toContain('shuts out 2: h1, billing-1')
    expect(output).toContain('shuts out the agent of h1, connected as token:h1')
  }
  const suspects = async () =>
    JSON.parse((await run('admin', 'status', '--output', 'json')).slice(2))
      .problems.filter(({ kind }) => kind === 'refused')
      .map(({ suspects: [first] }) => first?.name)
  await expect.poll(suspects).toEqual(['_keeper/access', '_keeper/access'])
})

test.each([
  ['at one site', () => ['--wait']],
  ['in waves', ({ inWaves }) => inWaves],
])('%s, an access file is bad if it loses a client, and good if it bans one', async (where, optionsOf) => {
  const world = await scene('{}')
  const { run, access } = world
  const apply = async (some) => run('admin', 'apply', await access(some), '--source', 'access', ...optionsOf(world))
  await world.site.startAgent('h1', [], { KEEPER_TOKEN: 'h1' })
  expect(await apply([...lines, { who: 'token:h1', may: [] }])).toMatch(/^0 /)
  const forgetful = [...lines.slice(0, -2), { who: 'token:h1', may: [] }]
  expect(await apply(forgetful)).toMatch(/^5 .*billing-1 is refused.*on purpose/s)
  if (where === 'at one site') expect(await apply(forgetful)).toMatch(/^5 .*billing-1 is refused/s)
})
