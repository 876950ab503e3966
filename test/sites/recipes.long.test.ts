/** The recipes of the manual, one after the other, with real agents, git and a pipeline. */

import { existsSync, readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { argumentsOf, blocksFor } from '../docs/tested-blocks.js'
import { until } from '../harness/keeper-process.js'
import { writeTree } from '../harness/tree.js'
import { Fleet } from './fleet.js'

const blocks = blocksFor('docs/operating/site-recipes.md', import.meta.filename)
const [add, catchUp, retire, rename, emergency, leave] = blocks
const ROLES = '_keeper/roles/push'
const role = (more = '') => `deploy: { command: [sleep, 600], count: 1${more} }\n`
const listing = (...roles: string[]) =>
  `text: 'to: ${roles.map((name) => `{{#instances push/${name}}}{{name}} {{/instances}}`).join('')}'\n`
const done = { code: 0 }

let fleet: Fleet

/** Runs a recipe's commands, and returns what the last one says. */
async function follow(block: string, own = {}, editor = ''): Promise<string> {
  let text = ''
  for (const args of argumentsOf([block], own)) {
    const said = await fleet.run(args, editor)
    expect(said.code, said.text).toBe(0)
    text = said.text
  }
  return text
}

async function parkedPush() {
  const running = fleet.push()
  await until('the parking', () => running.stderr.includes('keeper approve'))
  return { running, ID: /keeper approve (\S+)/.exec(running.stderr)[1] }
}

beforeAll(async () => {
  fleet = await Fleet.begin('staging', 'bj')
  expect(await fleet.secret('put', 'pw', 'first-value', 'all')).toMatchObject(done)
  fleet.work.write({
    'push/room.yaml': 'max: 1000\npassword: ${secret:pw}\n',
    'push/gate.yaml': 'rate: 1\n',
    'mail/sender.yaml': 'batch: 1\n',
    [`${ROLES}/room.yaml`]: role(),
    [`${ROLES}/gate.yaml`]: role(', render: { push/gate: gate.json }'),
    'push/lb.yaml': listing('gate', 'saver'),
    [`${ROLES}/lb.yaml`]: role(", render: { 'push/lb#/text': lb.txt }, onChange: reread"),
    [`${ROLES}/saver.yaml`]: role(', data: true'),
  })
  expect(await fleet.pushed()).toMatchObject(done)
})

afterAll(() => fleet?.end())

test('each recipe has at most two commands', () => {
  expect(blocks.map((block) => argumentsOf([block]).length)).toEqual([1, 1, 1, 2, 2, 2])
})

test('a new site gets its secrets and its own size', async () => {
  await fleet.install('gz')
  await fleet.writeSites()
  fleet.work.write({ [`${ROLES}/room@site=gz.yaml`]: 'deploy: { count: 2 }\n' })
  const before = fleet.site('bj').pids()
  expect(await follow(add)).toMatch(/keeper secret put pw --site gz.*keeper apply/s)
  await fleet.secret('put', 'pw', 'first-value', 'gz')
  expect(await fleet.pushed()).toMatchObject(done)
  expect([fleet.running('room'), fleet.site('bj').pids()]).toEqual([[1, 1, 2], before])
  expect(await follow(add)).not.toContain('keeper apply')
})

test('a site that was out of service catches up, secrets first', async () => {
  fleet.entries.bj = { outOfService: 'new switches' }
  await fleet.writeSites()
  await fleet.site('bj').cluster.kill('n1', 'SIGTERM')
  fleet.work.write({ 'mail/sender.yaml': 'batch: 2\n' })
  expect(await fleet.pushed()).toMatchObject(done)
  expect(await fleet.secret('rotate', 'pw', 'second-value', 'all')).toMatchObject(done)
  await fleet.site('bj').cluster.start('n1')
  fleet.entries.bj = {}
  await fleet.writeSites()
  const advice = await follow(catchUp)
  expect(advice).toMatch(/keeper secret put pw --site bj.*keeper apply config/s)
  expect(advice).not.toContain('undo')
  await fleet.secret('put', 'pw', 'second-value', 'bj')
  expect(await fleet.pushed()).toMatchObject({ code: 0, text: expect.stringMatching(/keeper undo \S+ --site bj\n/) })
  expect(await fleet.live('mail/sender#/batch')).toEqual(['2', '2', '2'])
  expect(await fleet.run(['plan', 'config', '--site', 'all', '--check'])).toMatchObject(done)
})

test('a retired role stops, leaves the lists and keeps its data, and an undo brings it back', async () => {
  const data = join(fleet.site('gz').folder, 'h1/data')
  const file = join(
    data,
    readdirSync(data).find((name) => name.includes('saver')),
    'kept',
  )
  writeFileSync(file, '')
  fleet.work.write({ [`${ROLES}/saver.yaml`]: null })
  const { running, ID } = await parkedPush()
  expect(running.stderr).toContain('push/lb still lists push/saver')
  await follow(retire, { ID })
  expect(await running.ended()).toBe(0)
  expect([fleet.running('saver'), existsSync(file)]).toEqual([[0, 0, 0], true])
  const listed = async (command: string) => (await fleet.run([command, '--site', 'all'])).text.includes('saver')
  await until('an end to its rows', async () => !(await listed('ps')))
  expect(await listed('sites')).toBe(false)
  expect(await fleet.run(['undo', ID, '--site', 'all', '--wait'])).toMatchObject(done)
  expect([fleet.running('saver'), existsSync(file)]).toEqual([[1, 1, 1], true])
  fleet.work.git('revert', '--no-commit', 'HEAD')
  expect(await fleet.pushed()).toMatchObject(done)
})

test('a renamed role starts before the old one stops', async () => {
  for (const folder of [ROLES, 'push']) fleet.work.git('mv', `config/${folder}/gate.yaml`, `config/${folder}/door.yaml`)
  fleet.work.write({
    [`${ROLES}/door.yaml`]: role(', render: { push/door: door.json }'),
    'push/lb.yaml': listing('gate', 'door', 'saver'),
  })
  const { running, ID } = await parkedPush()
  const [approve, stop] = rename.split('\n')
  await follow(approve, { ID })
  expect(await running.ended()).toBe(0)
  expect([fleet.running('door'), fleet.running('gate')].flat().join('')).toBe('111111')
  expect((await fleet.run(['ledger', '--site', 'all'])).text).not.toContain('not yet')
  await follow(stop)
  expect([fleet.running('door'), fleet.running('gate')].flat().join('')).toBe('111000')
  await until('an end to its rows', async () => !(await fleet.run(['ps', '--site', 'all'])).text.includes('gate'))
})

test('an emergency edit stays at its site, and its push ends the hold', async () => {
  await follow(emergency, {}, 's/max: 1000/max: 500/')
  expect(await fleet.pushed()).toMatchObject(done)
  expect(await fleet.live('push/room#/max')).toEqual(['1000', '500', '1000'])
  expect(await fleet.run(['plan', 'config', '--site', 'all', '--check'])).toMatchObject(done)
})

test('a colleague who leaves loses the token and the lines at all sites', async () => {
  const lines = "- { who: 'token:ops', may: [all] }\n- { who: 'token:h1', may: [agent] }\n"
  const access = (more: string) => writeTree(join(fleet.work.folder, 'access'), { '_keeper/access.yaml': lines + more })
  for (const [name, site] of fleet.sites)
    for (const who of ['li', 'ops'])
      writeFileSync(join(fleet.folder, `${name}.${who}`), (await site.keeper('token', 'create', who)).stdout)
  const be = (who: string) => {
    for (const name of fleet.sites.keys()) fleet.entries[name] = { tokenFile: join(fleet.folder, `${name}.${who}`) }
    return fleet.writeSites()
  }
  const reads = async () => (await fleet.run(['get', 'mail/sender', '--site', 'all'])).text
  await Promise.all([...fleet.sites.values()].map((site) => site.killAgent('h1')))
  await Promise.all([be('ops'), access("- { who: 'token:li', may: [read] }\n")])
  await follow(leave.split('\n')[1])
  await be('li')
  expect(await reads()).toContain('batch')
  await Promise.all([be('ops'), access('')])
  await follow(leave)
  expect((await fleet.run(['get', '_keeper/access', '--site', 'all'])).text).not.toContain('token:li')
  await be('li')
  const refused = await reads()
  expect([refused.includes('token li was revoked'), refused.includes('batch')]).toEqual([true, false])
})
