import { expect, test } from 'vitest'
import { problemOf } from '../../model/problems/list.js'
import { joinProcesses } from '../../model/process-list.js'
import { liveViews, overviewOf } from './live-views.js'

const room = { cluster: 'push', role: 'room', instance: 'room-1' }
const session = { identity: room, connected: true, member: 'n1', silentMs: '0' }
const row = { ...room, name: 'push/common', standing: 'applied', current: true, wantedRevision: '7', atUnixMs: '0' }
const placement = { role: 'push/room', name: 'room-1', state: 'running', restarts: 0, exits: [] }

const fine = { level: 'fine', condition: 'active', reason: '', warnings: [] }
const wrong = (condition) => ({ ...fine, level: 'wrong', condition })

/** Of a cluster with one healthy process, but for `changes`. */
const overview = ({ instances = [session], placements = [], judged = fine, ...changes }) =>
  overviewOf({
    members: [],
    unreachable: new Set(),
    processes: joinProcesses({ sessions: instances, lifecycles: [], usage: [], placements }).map((one) => ({
      ...one,
      status: one.session?.connected === false ? wrong('away') : judged,
    })),
    ledger: [row],
    keys: [],
    problems: [],
    versions: [],
    changeSets: [],
    status: {},
    ...changes,
  })

test('a stopped process is counted as idle, and not as changing', () => {
  const judged = { ...fine, level: 'idle', condition: 'stopped' }
  const view = overview({ instances: [], ledger: [], placements: [placement], judged })
  expect(liveViews.processes.of(view, {}).counts).toMatchObject({ idle: 1, change: 0 })
})

test('a process has the problem of its role and condition, also if the problem names only others', () => {
  const problems = ['crashing', 'slow'].map((kind) =>
    problemOf(kind, 'push/room', { role: 'push/room', processes: ['push/room/room-9'], count: 30 }),
  )
  const view = overview({ problems, judged: wrong('crashing') })
  expect(liveViews.process.of(view, { name: 'room-1' }).problems).toMatchObject([
    { kind: 'crashing', processes: ['push/room/room-1'], count: 1 },
  ])
})

test('a fenced predecessor leaves the process that has its name fine', () => {
  const instances = [session, { identity: room, fenced: true, connected: false }]
  const view = overview({ instances, ledger: [row, { ...row, standing: 'fenced', current: false }] })
  expect(liveViews.processes.of(view, {}).rows).toMatchObject([{ instance: 'room-1', health: 'fine' }])
})

test('30,000 processes give a small page, with the exception first', () => {
  const instances = Array.from({ length: 30_000 }, (_, at) => ({
    ...session,
    identity: { ...room, instance: `room-${at}` },
    connected: at !== 777,
  }))
  const view = liveViews.processes.of(overview({ instances }), {})
  expect(view.rows.slice(0, 4).map(({ instance }) => instance)).toEqual(['room-777', 'room-0', 'room-1', 'room-2'])
  expect(JSON.stringify(view).length).toBeLessThan(20_000)
})

test.each([
  ['shows the problem', [{ name: 'push/common' }], [{ kind: 'errors' }]],
  [
    'is not blamed after the failure of a role',
    [{ name: 'push/common', action: 'failure' }, { name: 'push/common' }],
    [],
  ],
])('the suspect config %s', (_, suspects, shown) => {
  const problems = [problemOf('errors', 'push/room', { role: 'push/room', processes: ['push/room/room-1'], suspects })]
  const all = overview({ problems, status: { parked: [], stopped: [], held: [] } })
  expect(liveViews.config.of(all, { name: 'push/common' }).problems).toMatchObject(shown)
})

test('an agent is not counted as a process, but a query that names it finds it', () => {
  const agent = { ...session, identity: { cluster: '_keeper', role: 'agent', instance: 'h1' } }
  const all = overview({ instances: [session, agent] })
  expect(liveViews.processes.of(all, {})).toMatchObject({ counts: { fine: 1 }, rows: [{ instance: 'room-1' }] })
  expect(liveViews.processes.of(all, { role: '_keeper/agent' }).rows).toMatchObject([{ instance: 'h1' }])
  expect(liveViews.process.of(all, { name: 'h1' }).matches).toHaveLength(1)
})

test("a problem names the newest change of its suspect's config", () => {
  const problems = [problemOf('crashing', 'push/room', { suspects: [{ name: 'push/room', revision: 8 }] })]
  const changeSets = [
    ['12', 'push/gate'],
    ['11', 'push/room'],
    ['8', 'push/room'],
  ].map(([revision, name]) => ({ revision, names: [name], removed: [] }))
  expect(overview({ problems, changeSets }).problems).toMatchObject([{ changedSince: { revision: 11 } }])
  expect(overview({ problems, changeSets: changeSets.slice(2) }).problems[0].changedSince).toBeUndefined()
})

test('a process that nobody can judge is unknown for its role and its host, and not missing', () => {
  const all = overview({
    placements: [{ ...placement, host: 'h1' }],
    judged: { ...fine, level: 'unknown' },
    status: { held: [] },
    roles: [{ role: 'push/room', wanted: 1 }],
    fleet: { hosts: [{ name: 'h1', labels: {}, processes: 1, up: 0 }] },
  })
  expect(liveViews.roles.of(all, {})).toMatchObject({ short: 0, rows: [{ healthy: 0, counts: { unknown: 1 } }] })
  expect(liveViews.hosts.of(all, {}).rows).toMatchObject([{ up: 0, unknown: 1 }])
})
