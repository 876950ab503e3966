import { afterEach, expect, test } from 'vitest'
import { limits } from '../../keeper/src/base/limits.js'
import { silentLogger } from '../../keeper/src/base/logger.js'
import { openTeams, type Teams, team } from './two-teams.js'

const denied = { code: 'E_PERMISSION' }
const both = [...team('push'), ...team('billing')]
const withSecrets = [...team('push', ['secret:push/']), ...team('billing', ['secret:billing/'])]
const naming = (secret: string, size = 1) => `db: \${secret:${secret}}\nsize: ${size}`

let teams: Teams
afterEach(() => teams?.close())

test('a team stores, lists and removes its own secrets; a line without `on` gives none of that', async () => {
  teams = await openTeams([...withSecrets, { who: 'token:wide', may: ['read', 'write', 'publish'] }])
  const { secret, call, apply, events } = teams
  await secret('push', 'push/db', 'one')
  await secret('billing', 'billing/next', 'two')
  expect((await call('push', 'secrets', 'List')).secrets).toMatchObject([{ name: 'push/db' }])
  await expect(apply('push', { 'push/main.yaml': naming('billing/next') })).rejects.toThrow('on secret:billing/next')
  await apply('billing', { 'billing/main.yaml': naming('billing/next') })
  for (const token of ['push', 'wide']) await expect(secret(token, 'billing/next', 'x')).rejects.toMatchObject(denied)
  await expect(call('wide', 'secrets', 'List')).rejects.toMatchObject(denied)
  const told = async () => (await events('push')).flatMap(({ kind, names }) => (kind === 'secret' ? names : []))
  await expect.poll(told).toEqual(['push/db'])
  await call('push', 'secrets', 'Remove', { name: 'push/db' })
  await expect(secret('push', `push/${'a'.repeat(124)}`, 'x')).rejects.toThrow('129 characters, at most 128')
})

const givenTo = (name: string) => ['push', 'billing'].flatMap((one) => team(one, one === name ? ['secret:db'] : []))

test('a team names the secrets below its own names, and no other without a line', async () => {
  teams = await openTeams(both)
  const { secret, apply } = teams
  for (const name of ['db', 'push/db', 'billing/db']) await secret('admin', name, 'one')
  for (const name of ['db', 'billing/db'])
    await expect(apply('push', { 'push/main.yaml': naming(name) })).rejects.toThrow(`on: ['secret:${name}'] }`)
  await apply('push', { 'push/main.yaml': naming('push/db') })
})

test.each([
  ['is in use', both],
  ['a line names', givenTo('billing')],
])('no way back hands out a secret that has moved and %s', async (_what, lines) => {
  teams = await openTeams(givenTo('push'))
  const { secret, call, apply } = teams
  await secret('admin', 'db', 'one')
  await apply('push', { 'push/main.yaml': naming('db') })
  const { changeSet } = await apply('push', { 'push/main.yaml': 'size: 2' })
  await teams.access(givenTo('billing'))
  await apply('billing', { 'billing/main.yaml': naming('db') })
  await teams.access(lines)
  const back = { name: 'push/main', stepsBack: 1 }
  await expect(call('push', 'configs', 'Rollback', back)).rejects.toMatchObject(denied)
  await expect(call('push', 'changes', 'PlanRollback', back)).rejects.toMatchObject(denied)
  for (const method of ['Undo', 'PlanUndo'])
    await expect(call('push', 'changes', method, { changeSet })).rejects.toMatchObject(denied)
})

test('a parked change set loses its secret by a line', async () => {
  teams = await openTeams(givenTo('push'))
  const { secret, call, apply } = teams
  await secret('admin', 'db', 'one')
  await apply('push', { 'push/main.yaml': 'size: 1', 'push/main/spare.yaml': 'a: 1' })
  await teams.joined('push', 'push/main/main-1')
  const { parked } = await apply('push', { 'push/main.yaml': naming('db') })
  await teams.access(givenTo('billing'))
  await expect(call('push', 'control', 'Approve', { id: parked.id })).rejects.toThrow('approve on secret:db')
})

test('on-call undoes a value beside a secret, a reviewer plans it, and the access file warns of a taken secret', async () => {
  teams = await openTeams([...team('push', ['secret:billing/']), ...team('billing')])
  const { secret, call, apply, send } = teams
  await secret('admin', 'billing/next', 'one')
  for (const size of [1, 2]) await apply('push', { 'push/main.yaml': naming('billing/next', size) })
  const { diagnostics } = await teams.access([
    ...withSecrets,
    { who: 'token:oncall', may: ['undo'], on: ['push/'] },
    { who: 'token:review', may: ['read'] },
  ])
  expect(diagnostics).toMatchObject([{ message: expect.stringContaining('push/main keeps getting the secret') }])
  const plan = await send(
    'review',
    ['changes', 'Plan'],
    { source: 'push' },
    { 'push/main.yaml': naming('billing/next', 3) },
  )
  expect(plan[0].summary).toMatchObject({ ok: true, refusals: [] })
  expect(await call('oncall', 'changes', 'Undo')).toMatchObject({ changed: true })
})

test('names are resolved, and lists are cut, among what the caller may see', async () => {
  teams = await openTeams(both)
  const { call, apply, events, client } = teams
  for (const name of ['push', 'billing']) {
    for (const size of [1, 2, 3, 4]) await apply(name, { [`${name}/main.yaml`]: `size: ${size}` })
    await teams.joined(name, `${name}/main/room-1`)
    const answers = []
    for await (const news of await client(name).watch('operations', 'Run', {
      id: name,
      target: 'room-1',
      name: 'who',
      timeoutMs: 50,
    }))
      answers.push(...news.answers)
    expect(answers).toMatchObject([{ instance: `${name}/main/room-1` }])
  }
  const own = { name: 'push/main', asInstance: 'room-1' }
  expect((await call('push', 'configs', 'Get', own)).valueJson).toBe('{"size":4}')
  expect((await teams.http('push', '/v1/configs/push/main?as=room-1')).status).toBe(200)
  const stop = await call('push', 'operations', 'SetStopped', { target: 'room-1', stopped: true, dryRun: true })
  expect(stop.processes).toEqual(['push/main/room-1'])
  expect(new Set((await events('push', { last: 3 })).map(({ revision }) => revision)).size).toBe(3)
  expect((await call('push', 'control', 'ChangeSets', { limit: 2 })).sets).toHaveLength(2)
  expect((await call('push', 'operations', 'Commands', { limit: 1 })).commands).toMatchObject([{ id: 'push' }])
  expect((await call('push', 'changes', 'Undo')).deltas).toMatchObject([{ name: 'push/main' }])
})

test('a strategy is asked only about the roles that its process may command', async () => {
  teams = await openTeams([...team('push'), ...team('billing', ['strategy:private'])])
  const asked: string[] = []
  for (const name of ['push', 'billing']) {
    const process = await teams.joined(name, `${name}/main/main-1`)
    for (const strategy of ['nearest', 'private'])
      process.strategy(strategy, (all, { key }) => {
        asked.push(`${name} ${key}`)
        return all
      })
  }
  const status = async (name: string, strategy: string) =>
    (await teams.http(name, `/v1/discover/${name}/main?strategy=${strategy}&key=${name}`)).status
  for (const name of ['push', 'billing']) await expect.poll(() => status(name, 'nearest')).toBe(200)
  await expect.poll(() => status('billing', 'private')).toBe(200)
  for (let n = 0; n < 4; n++) await status('billing', 'nearest')
  expect(await status('push', 'private')).toBe(404)
  expect(new Set(asked)).toEqual(new Set(['push push', 'billing billing']))
})

test('handlers get the events that they may read, and a forbidden one stops no other', async () => {
  teams = await openTeams(both)
  const [published, told]: string[][] = [[], []]
  const logger = { ...silentLogger, warn: (_fields: object, text: string) => told.push(text) }
  const process = await teams.joined('push', 'push/main/main-1', { logger })
  process.onEvent({ kind: 'config.published' }, ({ configs }) => void published.push(configs.join()))
  process.onEvent({ kind: 'instance.left', role: 'billing/main' }, () => void published.push('left'))
  await expect.poll(() => told.join()).toContain('instance.left is never called: token:push lacks the permission read')
  await (await teams.joined('billing', 'billing/main/main-1')).leave()
  await teams.apply('billing', { 'billing/main.yaml': 'a: 1' })
  let size = 0
  const publish = () => teams.apply('admin', { 'push/main.yaml': `a: ${++size}`, 'other/main.yaml': `a: ${size}` })
  await expect.poll(() => publish().then(() => published.length)).toBeGreaterThan(0)
  expect(new Set(published)).toEqual(new Set(['push/main']))
})

test('a team switches off its own profiles only, and cannot lift the administrator’s switch', async () => {
  teams = await openTeams(both)
  const set = (token: string, off: boolean) => teams.call(token, 'telemetry', 'SetProfiling', { off })
  const offBy = async (token: string) => (await teams.call(token, 'telemetry', 'KeptProfiles')).offBy
  await teams.joined('push', 'push/main/main-1')
  await set('push', true)
  await set('billing', false)
  expect([await offBy('push'), await offBy('billing')]).toEqual(['token:push', ''])
  const taking = await teams.client('push').watch('telemetry', 'Profile', { target: 'push/main' })
  await expect(taking[Symbol.asyncIterator]().next()).rejects.toMatchObject({ code: 'E_SWITCHED_OFF' })
  await set('admin', true)
  await expect(set('push', false)).rejects.toMatchObject(denied)
  await set('admin', false)
  expect(await offBy('push')).toBe('')
})

test('a part of a line without effect is a warning, and a problem for the administrator while it is live', async () => {
  teams = await openTeams(both)
  const { diagnostics } = await teams.access([...both, { who: 'token:room', may: ['publish'], on: ['kv:jobs/'] }])
  expect(diagnostics).toMatchObject([{ severity: 'warning', rule: 'access/no-effect' }])
  const problems = async (token: string) => (await teams.call(token, 'problems', 'List')).problems
  const reason = expect.stringContaining('line 6 of the list: ')
  await expect.poll(() => problems('admin')).toMatchObject([{ kind: 'warning', reason }])
  expect(JSON.stringify([await problems('push'), await teams.events('push')])).not.toContain('access')
})

test('100 refusals give 100 counts, ten log lines and one event', async () => {
  teams = await openTeams(both)
  for (let n = 0; n < 100; n++) await teams.http('push', `/v1/configs/billing/${n}`)
  await teams.http('wrong', '/v1/configs/billing/main')
  expect(teams.warnings.filter((line) => line.startsWith('refused: token:push lacks'))).toHaveLength(10)
  expect(teams.warnings).toContain('refused: the token is not valid: it is unknown, revoked or has ended')
  expect(await (await teams.http('admin', '/metrics')).text()).toContain('refusals_total{code="E_PERMISSION"} 100')
  const refused = async (token: string) => (await teams.events(token)).filter(({ kind }) => kind === 'refused')
  await expect.poll(() => refused('admin')).toMatchObject([{ author: 'token:push', code: 'E_PERMISSION' }])
  expect(await refused('billing')).toEqual([])
})

test('one team cannot use up the console or the applies of the others', async () => {
  teams = await openTeams(both)
  const applies = Array.from({ length: limits.appliesInFlightMax }, () =>
    teams.client('push').stream('configs', 'Apply'),
  )
  for (const stream of await Promise.all(applies)) {
    void stream[Symbol.asyncIterator]()
      .next()
      .catch(() => {})
    await stream.write({ header: { source: 'push' } })
  }
  const apply = (name: string) => teams.apply(name, { [`${name}/main.yaml`]: 'a: 1' })
  await expect(apply('push')).rejects.toMatchObject({ code: 'E_TOO_MANY' })
  await apply('billing')

  const polls = new AbortController()
  const poll = `http://${teams.keeper.addresses.http}/v1/console/summary?wait=100s`
  const etag = (await teams.http('push', '/v1/console/summary')).headers.get('etag') ?? ''
  const headers = { authorization: 'Bearer push', 'if-none-match': etag }
  const keepPolling = async () => {
    while (!polls.signal.aborted) {
      const answer = await fetch(poll, { headers, signal: polls.signal })
      await answer.arrayBuffer()
      headers['if-none-match'] = answer.headers.get('etag') ?? headers['if-none-match']
    }
  }
  for (let n = 0; n < limits.consoleRequestsMax; n++) keepPolling().catch(() => {})
  const status = async (token: string) => (await teams.http(token, '/v1/console/summary')).status
  await expect.poll(() => status('push')).toBe(429)
  expect(await status('admin')).toBe(200)
  polls.abort()
})

test('a team’s audience starts no rollout in another team, and sends no secret there, unless an administrator gave it', async () => {
  teams = await openTeams(withSecrets)
  const { apply, send } = teams
  await teams.secret('push', 'push/db', 'one')
  await apply('billing', { 'billing/main.yaml': 'a: 1' })
  await teams.joined('billing', 'billing/main/till-1')
  const files = (text: string, comment = '') => ({
    '_keeper/settings.yaml': `audiences: { push/flags: everyone }\n${comment}`,
    '_shared/db.yaml': naming('push/db'),
    'push/flags.yaml': text,
  })
  const plan = JSON.stringify(await send('push', ['changes', 'Plan'], { source: 'push' }, files('a: 1')))
  expect([plan.includes('(hidden)'), plan.includes('till-1')]).toEqual([true, false])
  await apply('push', files('a: 1'))
  expect((await teams.access([...withSecrets, ...team('third')])).diagnostics).toEqual([])
  await expect(apply('push', files(naming('push/db')))).rejects.toThrow('where it would hand out a secret')
  await apply('billing', { 'billing/main.yaml': 'a: 1', '_keeper/roles/billing/main.yaml': 'rollout: { steps: [1] }' })
  for (const comment of ['', '# changed'])
    await expect(apply('push', files('a: 2', comment))).rejects.toThrow('where it would start a rollout')
  await apply('admin', files('a: 1', '# agreed'), { source: 'push' })
  expect((await apply('push', files('a: 2', '# agreed'))).rollouts).toMatchObject([{ role: 'billing/main' }])
})
