/** Every method of the gRPC port against every kind of object of another team. The requests are made from the protocol. */

import { isDeepStrictEqual } from 'node:util'
import { definition, services } from '@keeper/proto'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import type { ServiceName } from '../../keeper/src/client/client.js'
import { everything } from '../../keeper/src/model/read.js'
import { recordPath } from '../../keeper/src/model/records.js'
import { openTeams, type Teams, team } from './two-teams.js'

const files = (size: number) => ({
  'hidden/main.yaml': `word: classified\nsize: ${size}\ndb: \${secret:hidden/db}\nold: \${secret:hidden-old}`,
  'hidden/main/held.yaml': `word: classified\nsize: ${size}`,
  '_shared/hidden-values.yaml': 'word: classified',
  '_keeper/roles/hidden/job.yaml': 'deploy: { command: [classified] }',
})
const live = { ...files(2), 'hidden/main/spare.yaml': 'word: classified' }

let teams: Teams
let lease: string
/** Kind of object → the ways to name it. */
const objects: Record<string, string[]> = {
  config: ['hidden/main'],
  'held config': ['hidden/main/held'],
  'shared file': ['_shared/hidden-values'],
  'role file': ['_keeper/roles/hidden/job', 'hidden/job'],
  'access file': ['_keeper/access'],
  process: ['hidden/main/hidden-1', 'hidden-1', 'cluster=hidden', 'twin'],
  secret: ['hidden/db', 'hidden-old'],
  key: ['hidden/key'],
  source: ['hidden'],
  command: ['hidden-command'],
  token: ['hidden'],
  'whatever is newest': [''],
  'change set': [],
  'parked change set': [],
  lease: [],
}

beforeAll(async () => {
  teams = await openTeams([
    ...team('push', ['secret:push/']),
    ...team('hidden', ['secret:hidden/', 'hidden-old']),
    ...team('push').map((line) => ({ ...line, who: 'token:nosy' })),
    { who: 'token:nosy', may: ['read'] },
  ])
  const { call, apply, joined, secret } = teams
  await secret('hidden', 'hidden/db', 'classified-1')
  await secret('admin', 'hidden-old', 'classified-2')
  await apply('push', { 'push/main.yaml': 'size: 1' })
  await joined('push', 'push/main/twin')
  await apply('hidden', files(1))
  const { changeSet, revision } = await apply('hidden', live)
  await call('hidden', 'configs', 'Rollback', { name: 'hidden/main/held', stepsBack: 1 })
  for (const name of ['hidden-1', 'twin']) await joined('hidden', `hidden/main/${name}`)
  const { parked } = await apply('hidden', files(2))
  expect(parked.id).not.toBe('')
  lease = (await call('hidden', 'kv', 'LeaseGrant', { ttlSeconds: 600 })).id
  const put = { key: Buffer.from('hidden/key'), value: Buffer.from('classified'), lease }
  await call('hidden', 'kv', 'Txn', { txn: { success: [{ put }] } })
  const command = { id: 'hidden-command', target: 'hidden/main', name: 'classified', timeoutMs: 50 }
  for await (const _ of await teams.client('hidden').watch('operations', 'Run', command));
  await call('hidden', 'telemetry', 'SetProfiling', { off: true, reason: 'classified' })
  objects['change set']?.push(changeSet, `r${revision}`)
  objects['parked change set']?.push(parked.id)
  objects.lease?.push(lease)
})
afterAll(() => teams?.close())

/** All that the other team has in the store. The leader changes sessions, problems, placements and verdicts by itself. */
function theirs(): string[] {
  const { store } = teams.keeper.member
  const all = { ...everything, key: Buffer.from([0]), rangeEnd: Buffer.from([0]) }
  const moving = [
    'event',
    'request',
    'session',
    'instance',
    'life',
    'problem',
    'placement',
    'verdict',
    'changeset',
    'token',
  ]
  const records = store.range('system', all).kvs.filter(({ key }) => !moving.includes(recordPath(key).kind))
  const lines = [...records, ...store.range('user', all).kvs].map(
    ({ key, value, modRevision }) => `${Buffer.from(key)} r${modRevision} ${Buffer.from(value)}`,
  )
  // The own twin may get a command that names the other team.
  const isOwn = (line: string): boolean => /^\/default\/(command|answer|stopped)\/.*push\/main\/twin/.test(line)
  const leased = store.leaseKeys('user', BigInt(lease)).map((key) => `lease: ${Buffer.from(key)}`)
  return [...lines.filter((line) => /hidden/.test(line) && !isOwn(line) && !/"targets":\[\]/.test(line)), ...leased]
}

interface Field {
  readonly name: string
  readonly type: string
  readonly label: string
  readonly typeName: string
}
const fieldsOf = (type: string): Field[] =>
  (definition[`keeper.v1.${type}`] as { type?: { field: Field[] } })?.type?.field ?? []

/** Fields that name no object. */
const given: Readonly<Record<string, unknown>> = {
  namespace: '',
  author: 'li',
  reason: 'a reason',
  stepsBack: 1,
  timeoutMs: 50,
  seconds: 1,
  ttlSeconds: 60,
  argsJson: '',
  pointer: '',
  cursor: '',
  strategy: '',
  follow: false,
  rangeEnd: undefined,
  wave: undefined,
  takeBackId: undefined,
}

/** On and off, each for real, and one dry run that also has the name in the fields that only narrow a request. */
const variants = [{ flag: true }, { flag: false }, { flag: true, dryRun: true }]

/** A request that has `name` wherever a name may stand, and `flag` in each switch. */
function requestOf(type: string, name: string, variant: (typeof variants)[number]): object {
  const { flag, dryRun = false } = variant
  const fill = (field: Field): unknown => {
    if (field.name in given) return given[field.name]
    if (/^(asInstance|source|after|to)$/.test(field.name) && !dryRun) return undefined
    if (field.type === 'TYPE_STRING') return name
    if (field.type === 'TYPE_BYTES') return Buffer.from(name)
    if (field.type === 'TYPE_BOOL') return field.name === 'dryRun' ? dryRun : flag
    if (/^(id|lease)$/.test(field.name) && name === lease) return lease
    return fieldsOf(field.typeName).length > 0 ? requestOf(field.typeName, name, variant) : undefined
  }
  return Object.fromEntries(
    fieldsOf(type).flatMap((field) => {
      const value = fill(field)
      return value === undefined ? [] : [[field.name, field.label === 'LABEL_REPEATED' ? [value] : value]]
    }),
  )
}

/** The variants that differ: a request without a switch has only one. */
function requestsOf(type: string, name: string): object[] {
  const all = variants.map((variant) => requestOf(type, name, variant))
  return all.filter((request, at) => all.findIndex((other) => isDeepStrictEqual(other, request)) === at)
}

const methods = Object.entries(services).flatMap(([service, all]) =>
  Object.entries(all).map(([method, codec]) => {
    const described = (definition[codec.path.split('/')[1]] as never)?.[method] as {
      requestType: { type: { name: string } }
    }
    return { ...codec, service: service as ServiceName, method, type: described?.requestType.type.name }
  }),
)
const simple = methods.filter(({ service, requestStream }) => service !== 'health' && !requestStream)

const textOf = (answer: unknown): string =>
  JSON.stringify(answer, (_key, value) => (value?.type === 'Buffer' ? String(Buffer.from(value.data)) : value)) ?? ''
const outcomeOf = (answer: Promise<unknown>): Promise<string> =>
  answer.then(textOf, ({ code, message, details }) => `${code} ${message} ${textOf(details)}`)

async function ask(token: string, { service, method, responseStream }: (typeof methods)[number], request: object) {
  if (!responseStream) return teams.call(token, service, method, request)
  const stream = await teams.client(token).watch(service, method, request)
  return stream[Symbol.asyncIterator]().next().finally(stream.cancel)
}

describe.each(Object.keys(objects))('another team’s %s', (kind) => {
  test.each(['push', 'nosy'])('is neither changed nor shown by any request of %s', async (token) => {
    const before = theirs()
    const shown: string[] = []
    const { store } = teams.keeper.member
    let comparedAt = store.appliedIndex
    for (const name of objects[kind] ?? [])
      for (const method of simple)
        for (const request of requestsOf(method.type, name)) {
          const outcome = await outcomeOf(ask(token, method, request))
          expect(outcome, method.path).not.toContain('E_INTERNAL')
          // Its own refusals quote what it has asked for.
          const rest = outcome.replaceAll(name || '\0', '').replace(/lacks the permission[^"]*/g, '')
          if (token === 'push' ? /hidden|classified/.test(rest) : /classified-\d/.test(rest))
            shown.push(`${method.path} ${name}: ${outcome.slice(0, 600)}`)
          // Only an entry of the log changes the store.
          if (store.appliedIndex === comparedAt) continue
          comparedAt = store.appliedIndex
          expect(theirs(), `${method.path} ${name}`).toEqual(before)
        }
    expect(shown).toEqual([])
  })
})

const own = { 'push/main.yaml': 'size: 1' }
const directories: Record<string, [header: object, files: Record<string, string>]> = {
  'an unchanged copy, which drops the parked change set': [{ source: 'hidden' }, live],
  'a changed copy': [{ source: 'hidden' }, { ...live, 'hidden/main.yaml': 'size: 9' }],
  'an empty directory': [{ source: 'hidden' }, {}],
  'its own files as the other source': [{ source: 'hidden' }, { ...live, ...own }],
  'a takeover': [
    { source: 'push', takeover: true },
    { ...live, ...own },
  ],
  'a takeover by one new name': [
    { source: 'push', takeover: true },
    { ...own, 'hidden/new.yaml': 'a: 1' },
  ],
  'a release': [{ source: 'push', release: ['hidden/main/held'] }, own],
  'a role file': [{ source: 'push' }, { ...own, '_keeper/roles/hidden/main.yaml': 'slots: 1' }],
  'a named secret': [{ source: 'push' }, { 'push/main.yaml': `a: \${secret:hidden/db}` }],
  'a named secret that does not exist': [{ source: 'push' }, { 'push/main.yaml': `a: \${secret:hidden/none}` }],
  'a secret in use': [{ source: 'push' }, { 'push/main.yaml': `a: \${secret:hidden-old}` }],
  'a reference': [{ source: 'push' }, { 'push/main.yaml': `a: \${ref:hidden/main#/word}` }],
  'a reference to a shared file': [{ source: 'push' }, { 'push/main.yaml': `a: \${ref:_shared/hidden-values#/word}` }],
}

test.each(Object.keys(directories))('%s is refused by apply, edit, their dry runs and plan', async (what) => {
  const [header, sent] = directories[what] ?? [{}, {}]
  const before = theirs()
  const streams = methods.filter(({ service, requestStream }) => service !== 'sessions' && requestStream)
  expect(streams.map(({ method }) => method)).toEqual(expect.arrayContaining(['Apply', 'Plan', 'Edit']))
  const [name, text = ''] = Object.entries(sent).find(([path, one]) => one !== own[path]) ?? []
  for (const token of ['push', 'nosy'])
    for (const { service, method, type } of streams.filter(({ type }) => /^(Apply|Edit)Request$/.test(type)))
      for (const dryRun of [true, false]) {
        if (type === 'EditRequest' && !name) continue
        const { revision } = await teams.call('admin', 'configs', 'Get', { name: 'push/main' })
        const edit = { name: name?.replace('.yaml', ''), baseRevision: revision, reason: 'x', dryRun }
        const answers =
          type === 'EditRequest'
            ? teams.send(token, [service, method], edit, { [name ?? '']: text })
            : teams.send(token, [service, method], { ...header, dryRun }, sent)
        const outcome = await outcomeOf(answers)
        const where = `${token} ${method} dryRun=${dryRun}`
        expect(outcome, where).toMatch(/^E_PERMISSION|"ok":false|"refusals":\[\{/)
        expect(outcome, where).not.toContain('classified')
        expect(theirs(), where).toEqual(before)
      }
})

test('no transaction of keys gets through, whichever part names the other team’s key', async () => {
  const [key, before] = [Buffer.from('hidden/key'), theirs()]
  const operations = fieldsOf('Operation').map(({ name }) => [{ [name]: { key } }])
  const parts = [{ compares: [{ key }] }, ...operations.flatMap((one) => [{ success: one }, { failure: one }])]
  for (const txn of parts) await expect(teams.call('push', 'kv', 'Txn', { txn })).rejects.toThrow('on kv:hidden/key')
  expect([parts.length, theirs()]).toEqual([7, before])
})

test('a key of its own cannot be put on the other team’s lease', async () => {
  const put = { key: Buffer.from('push/key'), lease }
  await expect(teams.call('push', 'kv', 'Txn', { txn: { success: [{ put }] } })).rejects.toThrow('keys of this lease')
  expect((await teams.call('hidden', 'kv', 'LeaseKeepAlive', { id: lease })).ttlSeconds).toBe(600)
})

// Last, because it changes the objects.
test.each([
  ['GuardedRollback', 'hidden/main/held'],
  ['Release', 'hidden/main/held'],
  ['SetStopped', 'hidden-1'],
  ['Put', 'hidden/db'],
])('the requests are real: the same %s of the owner changes %s', async (verb, name) => {
  const before = theirs()
  for (const method of simple.filter(({ method }) => method === verb))
    await ask('hidden', method, requestOf(method.type, name, { flag: true }))
  expect(theirs()).not.toEqual(before)
  expect(simple.length).toBeGreaterThan(60)
})
