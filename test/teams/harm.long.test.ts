/** What a change does to other teams and to agents, and what each of them learns of it. */

import { join } from 'node:path'
import { Keeper, silentLogger } from '@keeper/sdk'
import { expect, onTestFinished, test } from 'vitest'
import { tokenHash } from '../../keeper/src/model/records/access.js'
import { HIDDEN_REASON } from '../../keeper/src/model/revert-reasons.js'
import { keeperCommand } from '../harness/command-line.js'
import { Deployment } from '../harness/deployment.js'
import { writeTree } from '../harness/tree.js'

const QUOTE = 'no such account'
const lines = [
  { who: 'token:admin', may: ['all'] },
  { who: 'token:push', may: ['read'], on: ['push/'] },
  { who: 'token:both', may: ['read'], on: ['push/', 'billing/'] },
  { who: 'token:service', may: ['join'], as: 'push/web' },
  { who: 'token:service', may: ['join'], as: 'billing/web' },
  { who: 'token:h1', may: ['agent'] },
]

/** The text of each token is its name. The process of billing refuses the account `bad`. */
async function scene(roleFile) {
  const site = await Deployment.begin(1)
  onTestFinished(() => site.end())
  for (const name of ['admin', 'push', 'both', 'service', 'h1'])
    await site.client.call('access', 'CreateToken', { name, hash: tokenHash(name) })
  const run = async (token, ...args) => {
    const env = args.includes('--site')
      ? { KEEPER_SITES: join(site.folder, 'sites.yaml') }
      : { ...site.env, KEEPER_TOKEN: token }
    const { code, stdout, stderr } = await keeperCommand(args, env)
    return `${code} ${stdout}${stderr}`
  }
  const access = (some) => writeTree(join(site.folder, 'access'), { '_keeper/access.json': JSON.stringify(some) })
  const configs = (account) =>
    writeTree(join(site.folder, 'config'), {
      'push/web.yaml': `account: ${account}`,
      'billing/web.yaml': `account: ${account}`,
      '_keeper/roles/push/web.yaml': roleFile,
      '_keeper/roles/billing/web.yaml': roleFile,
    })
  expect(await run('admin', 'apply', await access(lines))).toMatch(/^0 /)
  expect(await run('admin', 'apply', await configs('good'), '--source', 'git')).toMatch(/^0 /)
  const { endpoints } = site.cluster
  for (const cluster of ['push', 'billing']) {
    const one = await Keeper.join({
      cluster,
      role: 'web',
      instance: `${cluster}-1`,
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
  }
  const sites = { sites: { bj: { endpoints, tokenFile: 'admin.token' } }, waves: ['bj'] }
  await writeTree(site.folder, { 'sites.yaml': JSON.stringify(sites), 'admin.token': 'admin' })
  const inWaves = ['--site', 'all', '--watch', '1s']
  return { site, run, access, configs, inWaves }
}

const views = ['status', 'events', 'history push/web', 'history --changesets', 'explain push/web']

test.each([
  ['its rollout', 'rollout: { watch: 10s }', [...views, 'rollout --all']],
  ['waves', '{}', views],
])('only readers of the role learn why %s took a change back', async (by, roleFile, commands) => {
  const { site, run, configs, inWaves } = await scene(roleFile)
  const how = by === 'waves' ? inWaves : ['--wait']
  expect(await run('admin', 'apply', await configs('bad'), '--source', 'git', ...how)).toMatch(/^5 /)
  if (by !== 'waves') await expect.poll(() => run('push', 'status')).toContain('The rollout of push/web went back')
  for (const command of commands) {
    const [hidden, shown] = await Promise.all(
      ['push', 'both'].map((token) => run(token, ...command.split(' '), '--output', 'json')),
    )
    expect(shown, command).toContain(QUOTE)
    expect(shown, command).not.toContain(HIDDEN_REASON)
    expect(hidden, command).toContain(HIDDEN_REASON)
    expect(hidden, command).not.toContain(QUOTE)
  }
  const page = async (token) => {
    const url = `http://${site.cluster.process(site.cluster.names[0]).ready.http}/v1/console/now`
    return (await fetch(url, { headers: { authorization: `Bearer ${token}` } })).text()
  }
  expect(await page('both')).toContain(QUOTE)
  expect(await page('push')).toContain(HIDDEN_REASON)
  expect(await page('push')).not.toContain(QUOTE)
})

test('an access file names whom it shuts out, passes the limit, and is the suspect of their refusal', async () => {
  const { site, run, access } = await scene('{}')
  await site.startAgent('h1', [], { KEEPER_TOKEN: 'h1' })
  expect(await run('admin', 'plan', await access(lines.toReversed()))).toContain('0 of 2 processes affected')
  const folder = await access(lines.slice(0, -2))
  const plan = await run('admin', 'plan', folder, '--max-affected', '1%')
  expect(plan).toContain('2 of 3 processes affected')
  for (const output of [plan, await run('admin', 'apply', folder, '--max-affected', '1%')]) {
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
