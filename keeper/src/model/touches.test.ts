import { createHash } from 'node:crypto'
import { describe, expect, test } from 'vitest'
import { encodeText } from '../base/codec.js'
import { limits } from '../base/limits.js'
import type { Process } from './process.js'
import type { ConfigRecord, HistoryRecord } from './records/config.js'
import { encodeRecord } from './records.js'
import { decodeRole, deployedPaths, roleFileName, roleOfFile } from './role.js'
import { Rollout } from './rollout/record.js'
import { labelsOfPath } from './selector.js'
import type { TouchView } from './touches/subjects.js'
import { type Touches, touchesOf, touchGroupsOf } from './touches.js'

const ROLE = 'shop/app'
const FILE = roleFileName(ROLE)
const blobs = new Map<string, Uint8Array>()

/** A config of the cluster `shop`, or a role file. Without a value it is removed. */
function recordOf(name: string, value: object | undefined): ConfigRecord {
  const text = JSON.stringify(value ?? null)
  const hash = createHash('sha256').update(text).digest('hex')
  blobs.set(hash, encodeText(text))
  const audience = roleOfFile(name) ? { labels: {}, nobody: true } : { labels: { cluster: 'shop' } }
  const variants = value ? [{ overlays: [], hash, revision: 0 }] : []
  return { v: 1, name, audience, overlays: [], variants, files: [], changeSet: 'a', ...(!value && { removed: true }) }
}

interface Scene {
  /** The live role file. Its instances are placed on `h1`, in the zone `bj`. */
  readonly role?: object
  /** The instances that have a session. Default: all that are placed. */
  readonly sessions?: readonly string[]
  /** True if the agent keeps the sessions. */
  readonly isProxied?: boolean
  /** Further records of instances. */
  readonly records?: Readonly<Record<string, object>>
  readonly view?: Partial<TouchView>
}

const config = { conf: 'one', other: 1 }

function viewOf({ role, sessions, isProxied, records = {}, view }: Scene): TouchView {
  const live = new Map([['shop/app', recordOf('shop/app', config)]])
  live.set('shop/extra', recordOf('shop/extra', { a: 1 }))
  if (role) live.set(FILE, recordOf(FILE, role))
  const { deploy } = decodeRole(live.get(FILE), (hash) => blobs.get(hash))
  const paths = deployedPaths(ROLE, deploy?.count ?? 0)
  const joined = sessions?.map((instance) => `${ROLE}/${instance}`) ?? paths
  const hostLabels = { host: 'h1', zone: 'bj' }
  const identity = { sdk: isProxied ? 'node +program' : 'node', labels: { deployed: '1' } }
  return {
    namespace: 'default',
    readers: [],
    processes: () => [...joined, '_keeper/agent/h1'].map(labelsOfPath),
    process: (path) => ({ path, live: { identity }, ...records[path.slice(ROLE.length + 1)] }) as Process,
    hasJoined: () => false,
    placed: () =>
      paths.flatMap((path) => {
        const labels = { ...hostLabels, ...labelsOfPath(path) }
        const isJob = deploy?.schedule !== undefined
        return deploy ? { path, instance: path.slice(ROLE.length + 1), labels, hostLabels, ...deploy, isJob } : []
      }),
    unhealthy: () => new Set(),
    config: (name) => [live.get(name)].map((record) => record && { record, modRevision: 5 })[0],
    historyRevisions: () => [],
    historyAt: () => undefined,
    blob: (hash) => blobs.get(hash),
    rollouts: () => [],
    roleFiles: () => (role ? [FILE] : []),
    ...view,
  }
}

type Changes = Readonly<Record<string, object | undefined>>

function touch(view: TouchView, changes: Changes): Touches {
  const drafts = Object.entries(changes).map(([name, value]) => ({
    record: recordOf(name, value),
    before: view.config(name),
  }))
  return touchesOf(view, { drafts, blobs })
}

/** `restart app-0 app-1, start app-2` */
const textOf = (touches: Touches): string =>
  touchGroupsOf(touches)
    .map(({ how, processes }) => [how, ...processes.map((path) => path.slice(ROLE.length + 1))].join(' '))
    .join(', ')

const role = (deploy: object = {}, more: object = {}): object => ({
  deploy: { command: ['app'], count: 2, ...deploy },
  ...more,
})
const render = { 'shop/app#/conf': 'app.conf' }
const newConf = { 'shop/app': { ...config, conf: 'two' } }
const sdk: Scene = { role: role() }
const plain: Scene = { role: role(), sessions: [] }
const rendering = (keys: object = {}, more?: object): Scene => ({
  role: role({ render, ...keys }, more),
  isProxied: true,
})
const at = '0 3 * * *'
const job: Scene = { role: role({ at }), sessions: [] }
const lives = { 'app-0': { life: { state: 'active' } }, 'app-1': { life: { state: 'standby' } } }
const holding: Scene = { role: role({}, { slots: 1 }), records: lives }
const reader = { name: 'shop/app', labels: labelsOfPath('shop/app/by-http') }

describe('a changed start-only key', () => {
  /** `/conf` is start-only. */
  function marked(scene: Scene, value: object): Touches {
    const view = viewOf(scene)
    const drafts = [
      { record: { ...recordOf('shop/app', value), startOnly: ['/conf'] }, before: view.config('shop/app') },
    ]
    return touchesOf(view, { drafts, blobs })
  }
  const [conf, other] = [newConf['shop/app'], { ...config, other: 2 }]

  test.each<[string, Scene, object, string]>([
    ['a program with the SDK', sdk, conf, 'restart app-0 app-1'],
    ['the same, for another key', sdk, other, 'value app-0 app-1'],
    ['a role that says so of all keys', { role: role({}, { onChange: 'restart' }) }, other, 'restart app-0 app-1'],
    ['the same below `deploy`', { role: role({ onChange: 'restart', render }) }, other, 'restart app-0 app-1'],
    ['a process without an agent', { sessions: ['a'] }, conf, 'needs-restart a'],
    ['a job', { role: role({ at }), sessions: ['app-0'] }, conf, 'value app-0'],
    ['a rendered file that has the key', rendering({ signal: 'HUP' }), conf, 'restart app-0 app-1'],
    [
      'a rendered file that lacks it',
      rendering({ signal: 'HUP', render: { 'shop/app#/other': 'a.json' } }),
      { conf: 'two', other: 2 },
      'signal app-0 app-1',
    ],
    ['a reader by HTTP', { view: { readers: [reader] } }, conf, 'value by-http'],
  ])('%s', (_name, scene, value, touches) => {
    expect(textOf(marked(scene, value))).toBe(touches)
  })

  test('the group names the keys', () => {
    expect(touchGroupsOf(marked(sdk, { conf: 'two', other: 2 }))).toMatchObject([{ startOnly: ['shop/app#/conf'] }])
  })
})

describe('a changed config', () => {
  test.each<[string, Scene, Changes, string]>([
    ['sessions without a role file', { sessions: ['a', 'b'] }, newConf, 'value a b'],
    ['sessions, when it is removed', { sessions: ['a'] }, { 'shop/app': undefined }, 'removal a'],
    ['a reader by HTTP', { view: { readers: [reader] } }, newConf, 'value by-http'],
    ['a reader of another config', { view: { readers: [reader] } }, { 'shop/extra': {} }, ''],
    ['a reader of another namespace', { view: { readers: [reader], namespace: 'test' } }, newConf, ''],
    ['a program with the SDK, also while it reconnects', { ...sdk, sessions: ['app-0'] }, newConf, 'value app-0 app-1'],
    [
      'a stopped instance',
      { ...sdk, sessions: ['app-0'], records: { 'app-1': { stopped: {} } } },
      newConf,
      'value app-0, next-run app-1',
    ],
    ['a program that reads no config', plain, newConf, ''],
    ['an unhealthy instance', { ...plain, view: { unhealthy: () => new Set(['app-1']) } }, newConf, 'value app-1'],
    ['a program that has only `up`', { role: role({ up: 'http' }), isProxied: true }, newConf, ''],
    ['a program with the SDK and `up`', { role: role({ up: 'http' }) }, newConf, 'value app-0 app-1'],
    ['a rendered file', rendering(), newConf, 'file app-0 app-1'],
    ['a file that is reread', rendering({ onChange: 'reread' }), newConf, 'file app-0 app-1'],
    ['a file with a signal', rendering({ signal: 'HUP' }), newConf, 'signal app-0 app-1'],
    ['a file with a restart', rendering({ onChange: 'restart' }), newConf, 'restart app-0 app-1'],
    [
      'a file, without sessions',
      { ...rendering({ onChange: 'restart' }), sessions: [] },
      newConf,
      'restart app-0 app-1',
    ],
    [
      'the file of a standby',
      { ...rendering({ onChange: 'restart' }, { slots: 1 }), records: lives },
      newConf,
      'restart app-0, file app-1',
    ],
    ['a part that is not rendered', rendering({ onChange: 'restart' }), { 'shop/app': { ...config, other: 2 } }, ''],
    ['a config that is not rendered', rendering({ onChange: 'restart' }), { 'shop/extra': {} }, ''],
    ['a removed rendered config', rendering({ onChange: 'restart' }), { 'shop/app': undefined }, 'removal app-0 app-1'],
    ['a job that never joined', job, newConf, ''],
    ['a job that has joined', { ...job, view: { hasJoined: () => true } }, newConf, 'next-run app-0 app-1'],
    ['the file of a job', { ...rendering({ at, onChange: 'restart' }) }, newConf, 'next-run app-0 app-1'],
  ])('and %s', (_what, scene, changes, expected) => {
    expect(textOf(touch(viewOf(scene), changes))).toBe(expected)
  })
})

describe('a role file', () => {
  test.each<object>([
    { command: ['other'] },
    { artefact: { from: 'app.tgz' } },
    { env: { A: '1' } },
    { ports: { http: 9000 } },
    { user: 'shop' },
    { limits: { memory: 1e9 } },
    { data: true },
    { stacks: true },
  ])('with %j restarts programs with and without a session', (keys) => {
    for (const scene of [sdk, plain])
      expect(textOf(touch(viewOf(scene), { [FILE]: role(keys) }))).toBe('restart app-0 app-1')
  })

  const env = { A: '1' }
  const stopped = { ...plain, records: { 'app-1': { stopped: {} } } }
  test.each<[string, Scene, object | undefined, string]>([
    ['a first deploy', {}, role(), 'start app-0 app-1'],
    ['a larger count', plain, role({ count: 3 }), 'start app-2'],
    ['a smaller count', plain, role({ count: 1 }), 'stop app-1'],
    ['a count and a program', sdk, role({ count: 3, env }), 'start app-2, restart app-0 app-1'],
    ['a program, and a stopped instance', stopped, role({ env }), 'restart app-0, next-run app-1'],
    ['a program, and a process by hand', { ...sdk, sessions: ['mine'] }, role({ env }), 'restart app-0 app-1'],
    ['its removal', plain, undefined, 'undeploy app-0 app-1'],
    ['keys of the keepers', sdk, role({ restartAfter: 1000 }, { away: 2, rollout: {} }), ''],
    ['another stop signal', plain, role({ stopSignal: 'INT' }), 'settings app-0 app-1'],
    ['another timeout', sdk, role({}, { drain: 1000 }), 'settings app-0 app-1'],
    ['labels that the host has', plain, role({ place: { hosts: { zone: 'bj' } } }), ''],
    ['labels that the host lacks', plain, role({ place: { hosts: { zone: 'sh' } } }), 'move app-0 app-1'],
    ['a program of a job', job, role({ at, env }), 'next-run app-0 app-1'],
    ['a schedule of a job', job, role({ at: '0 4 * * *' }), 'next-run app-0 app-1'],
    ['a job that becomes a service', job, role(), 'start app-0 app-1'],
    ['a service that becomes a job', plain, role({ at }), 'stop app-0 app-1'],
    ['first slots', { ...sdk, records: { 'app-0': lives['app-0'] } }, role({}, { slots: 1 }), 'reslot app-0'],
    ['more slots', holding, role({}, { slots: 2 }), 'reslot app-0, settings app-1'],
    ['no slots', holding, role(), 'start app-1, reslot app-0'],
    [
      'a restart for a signal',
      rendering({ signal: 'HUP' }),
      role({ render, onChange: 'restart' }),
      'settings app-0 app-1',
    ],
    [
      'a further file with a restart',
      rendering({ onChange: 'restart' }),
      role({ render: { ...render, 'shop/extra': 'extra.json' }, onChange: 'restart' }),
      'restart app-0 app-1',
    ],
    ['the last of its rendered files removed', rendering(), role(), 'next-run app-0 app-1'],
  ])('with %s', (_what, scene, file, expected) => {
    expect(textOf(touch(viewOf(scene), { [FILE]: file }))).toBe(expected)
  })

  test('with a first `onChange: restart` restarts the processes whose file changed after their start', () => {
    const history = [{ ...config, conf: 'zero' }, config].map(
      (value, at) => ({ config: recordOf('shop/app', value), wallMs: at * 100 }) as HistoryRecord,
    )
    const view = viewOf({
      ...rendering(),
      // app-0 was still launching at the change.
      records: {
        'app-0': { live: { startedWallMs: 50 }, run: { sinceWallMs: 150 } },
        'app-1': { run: { sinceWallMs: 150 } },
      },
      view: { historyRevisions: () => [0, 1], historyAt: (_name, revision) => history[revision] },
    })
    expect(textOf(touch(view, { [FILE]: role({ render, onChange: 'restart' }) }))).toBe('restart app-0, settings app-1')
  })
})

describe('the undo of a running rollout leaves out the processes that lack the change', () => {
  test('of a program', () => {
    const view = viewOf({ role: role({ env: { A: '1' } }) })
    const placed = [...view.placed(ROLE).slice(0, 1), ...viewOf(sdk).placed(ROLE).slice(1)]
    expect(textOf(touch({ ...view, placed: () => placed }, { [FILE]: role() }))).toBe('restart app-0')
  })

  test('of a config', () => {
    const part = { role: ROLE, names: ['shop/app'], turns: [['app-0'], ['app-1']], step: 1 }
    const value = encodeRecord('rollout', { v: 1, id: 'a', roles: [part] } as never)
    const view = viewOf({
      sessions: ['app-0', 'app-1'],
      view: {
        config: () => ({ record: { ...recordOf('shop/app', newConf['shop/app']), stagedFrom: 4 }, modRevision: 5 }),
        historyAt: () => ({ config: recordOf('shop/app', config) }) as HistoryRecord,
        rollouts: () => [new Rollout({ value, modRevision: 5, createRevision: 5 } as never)],
      },
    })
    expect(textOf(touch(view, { 'shop/app': config }))).toBe('value app-0')
  })
})

test('a process counts once, under its strongest touch, and no agent counts', () => {
  const touches = touch(viewOf(sdk), { ...newConf, [FILE]: role({ count: 3, env: { A: '1' } }) })
  expect(textOf(touches)).toBe('start app-2, restart app-0 app-1')
  expect([...touches.byConfig].map(([name, { length }]) => [name, length])).toEqual([
    ['shop/app', 2],
    [FILE, 3],
  ])
  expect(touches).toMatchObject({ existing: 2, total: 3 })
})

test('a group counts all its processes, and names the first in the order of their numbers', () => {
  const count = limits.touchedNamesMax + 1
  expect(touchGroupsOf(touch(viewOf({}), { [FILE]: role({ count }) }))).toEqual([
    { how: 'start', count, processes: deployedPaths(ROLE, limits.touchedNamesMax) },
  ])
})
