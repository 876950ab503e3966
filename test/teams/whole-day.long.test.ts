/** Two teams with one line of rights each work a day, by the command line and real agents. Their program is careless. */

import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join, relative } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { systemRandom } from '../../keeper/src/base/random.js'
import { newSealingKey } from '../../keeper/src/base/sealing.js'
import { tokenHash } from '../../keeper/src/model/records/access.js'
import { keeperCommand } from '../harness/command-line.js'
import { Deployment } from '../harness/deployment.js'
import { writeTree } from '../harness/tree.js'

const teams = ['push', 'billing']
const markerOf = (team: string): string => `marker-${team}-7f3a9c1e`

const program = `
import { Keeper } from '@keeper/sdk'
const keeper = await Keeper.join({ handleSignals: true })
const team = process.env.KEEPER_CLUSTER
const config = await keeper.config(team + '/api', {
  validate(value) { if (value.size > 99) throw new Error('too large for ' + value.db) },
})
console.log('connecting to ' + config.value.db)
keeper.onCommand('ping', () => { throw new Error('cannot reach ' + config.value.db) })
keeper.onEvent({ kind: 'config.published' }, ({ configs }) => console.log('published ' + configs))
keeper.run({ start() {} })
`

const linesOf = (team: string): object[] => [
  {
    who: `token:${team}`,
    may: ['read', 'publish', 'deploy', 'undo', 'approve', 'command'],
    on: [`${team}/`, `secret:${team}/`, `source:${team}`],
  },
  { who: `role:${team}/*`, may: ['read'], on: [`${team}/`] },
  { who: `token:${team}-host`, may: ['agent'], on: [`${team}/`] },
]

/** Each token's text is its name. */
async function lockedDown(): Promise<Deployment> {
  const keys = await mkdtemp(join(tmpdir(), 'keeper-key-'))
  onTestFinished(() => rm(keys, { recursive: true }))
  writeFileSync(join(keys, 'key'), newSealingKey(systemRandom), { mode: 0o600 })
  const site = await Deployment.begin(1, { extra: ['--secret-key-file', join(keys, 'key'), '--log-level', 'debug'] })
  onTestFinished(() => site.end())
  for (const name of ['admin', ...teams, ...teams.map((team) => `${team}-host`)])
    await site.client.call('access', 'CreateToken', { name, hash: tokenHash(name) })
  const lines = [{ who: 'token:admin', may: ['all'] }, ...teams.flatMap(linesOf)]
  const access = await writeTree(join(site.folder, 'access'), { '_keeper/access.json': JSON.stringify(lines) })
  expect(await site.keeper('apply', access, '--source', 'access')).toMatchObject({ code: 0 })
  await writeTree(join(site.folder, 'srv'), { 'api.mjs': program })
  await Promise.all(teams.map((team) => site.startAgent(`${team}-host`, [], { KEEPER_TOKEN: `${team}-host` })))
  return site
}

/** Gives all that the commands have printed. */
async function dayOf(site: Deployment, team: string): Promise<string> {
  const folder = join(site.folder, `desk-${team}`)
  const env = { ...site.env, KEEPER_TOKEN: team }
  let said = ''
  async function keeper(words: string, code = 0, more: Record<string, string> = {}): Promise<string> {
    const { stdout, stderr, ...ended } = await keeperCommand(words.split(' '), { ...env, ...more })
    said += stdout + stderr
    expect(ended.code, `${team}: keeper ${words}\n${stdout}${stderr}`).toBe(code)
    return stdout + stderr
  }
  const apply = async (files: Record<string, string>, code = 0): Promise<string> =>
    keeper(`apply ${await writeTree(join(folder, 'config'), files)} --source ${team} --wait 100%`, code)
  const api = (size: number) => ({
    [`${team}/api.yaml`]: `db: redis://:\${secret:${team}/db}@\${ref:_shared/redis#/host}\nsize: ${size}\n`,
  })
  const role = (version: number) => ({
    [`_keeper/roles/${team}/api.json`]: JSON.stringify({
      rollout: { watch: '1s' },
      deploy: { command: [process.execPath, 'api.mjs'], env: { VERSION: `v${version}` } },
    }),
  })

  await writeTree(folder, { password: markerOf(team) })
  await keeper(`secret put ${team}/db --from-file ${folder}/password`)
  await apply({
    ...api(1),
    ...role(1),
    '_shared/redis.yaml': `host: ${team}.redis`,
    '_keeper/settings.yaml': `audiences: { ${team}/api: { cluster: ${team} } }`,
  })
  expect(await keeper('ps')).toMatch(new RegExp(`api-0 .*${team}-host`))
  await apply(role(2))
  expect(await keeper('cmd api-0 ping', 5)).toContain(`cannot reach redis://:***@${team}.redis`)
  await keeper(`edit ${team}/api --reason more --wait 100%`, 0, { VISUAL: 'sed -i "s/size:.*/size: 3/"' })
  expect(await keeper('undo --reason less')).toContain(`${team}/api`)
  await keeper(`release ${team}/api`)
  expect(await apply(api(100), 5)).toContain('too large for redis://:***@')
  await keeper('profile api-0 --seconds 1')
  const log = await keeper('logs api-0')
  expect(log).toContain(`connecting to redis://:***@${team}.redis`)
  expect(log).toContain(`published ${team}/api`)
  await keeper('events --last all')
  await keeper('status')
  return said
}

test('two teams work a day without the administrator, and their passwords stay with their processes', async () => {
  const site = await lockedDown()
  const [push = '', billing = ''] = await Promise.all(teams.map((team) => dayOf(site, team)))
  expect(push.replaceAll('billing-host', '')).not.toContain('billing')
  expect(billing.replaceAll('push-host', '')).not.toContain('push')
  const saved = await keeperCommand(['snapshot', 'save', join(site.folder, 'snapshot')], {
    ...site.env,
    KEEPER_TOKEN: 'admin',
  })
  expect(saved.code).toBe(0)

  const files = readdirSync(site.folder, { recursive: true, withFileTypes: true }).filter((one) => one.isFile())
  const paths = files.map(({ parentPath, name }) => join(parentPath, name))
  expect(paths.length).toBeGreaterThan(20)
  for (const team of teams) {
    const having = paths.filter((path) => readFileSync(path).includes(markerOf(team)))
    expect(having.map((path) => relative(site.folder, path))).toEqual([`desk-${team}/password`])
    expect(push + billing + site.said + site.cluster.process('n1').errorOutput).not.toContain(markerOf(team))
  }
})
