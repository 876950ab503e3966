import { expect, test } from 'vitest'
import { joinProcesses } from '../../model/process-list.js'
import { liveViews, overviewOf } from './live-views.js'

const nowMs = 100_000_000
const minutesAgo = (minutes) => nowMs - minutes * 60_000
const room = { cluster: 'push', role: 'room', instance: 'room-1' }
const session = { identity: room, connected: true, member: 'n1', silentMs: '0' }
const row = { ...room, name: 'push/common', standing: 'applied', current: true, wantedRevision: '7', atUnixMs: '0' }
const life = { role: 'push/room', name: 'room-1', state: 'LIFE_STATE_STANDBY', epoch: '0' }
const placement = { role: 'push/room', name: 'room-2', restarts: 0, exits: [] }
const set = (revision, name, minutes) => ({
  revision: String(revision),
  names: [name],
  removed: [],
  wallMs: minutesAgo(minutes),
})
const event = (kind, name, text, minutes) => ({
  kind,
  names: [name],
  text: `${name} of push/room ${text}`,
  wallMs: minutesAgo(minutes),
})
const reverted = { role: 'push/room', state: 'reverted', stateBy: 'keeper', names: ['push/room'] }

/** Of a healthy cluster with one process, but for `changes`. */
const overview = ({ status, instances = [session], lives = [], usage = [], placements = [], ...changes }) =>
  overviewOf({
    nowMs,
    members: [],
    unreachable: new Set(),
    processes: joinProcesses({ sessions: instances, lives, usage, placements }),
    ledger: [row],
    rollouts: [],
    changeSets: [],
    events: [],
    unread: [],
    status: { condition: 'clean', alarms: [], disagreements: [], warnings: [], sources: [], holds: [], ...status },
    ...changes,
  })

test.each([
  ['quota', { status: { alarms: ['quota'] } }],
  ['disk-low', { status: { alarms: ['disk-low', 'cluster-disk-low'] } }],
  ['recovering', { status: { condition: 'recovering' } }],
  ['disagreement', { status: { disagreements: [{}] } }],
  ['certificate', { status: { warnings: ['the certificate n1.pem ends at 2030-01-01, in 3 days'] } }],
  ['warning', { status: { warnings: ['every client may do everything'] } }],
  ['unread', { unread: ['timed out'] }],
  ['handler', { automation: { troubles: [{ role: 'push/room' }] } }],
  ['brake', { fleet: { hosts: [], brake: '3 of 5 hosts are silent' } }],
  ['host-silent', { fleet: { hosts: [{ name: 'h1', state: 'silent', drainedBy: '' }] } }],
  ['not-running', { placements: [{ ...placement, state: 'failed' }] }],
  ['crashing', { placements: [{ ...placement, state: 'running', restarts: 2, exits: [{ wallMs: nowMs }] }] }],
  ['away', { instances: [{ ...session, connected: false }] }],
  ['blocked', { instances: [{ ...session, silentMs: '12000' }] }],
  ['start-failed', { lives: [{ ...life, reason: 'no database' }] }],
  ['failed', { ledger: [{ ...row, standing: 'failed' }] }],
  ['behind', { ledger: [{ ...row, standing: 'not yet' }], changeSets: [set(7, 'push/common', 1)] }],
  ['lost', { events: [event('left', 'room-2', 'fell silent', 1)] }],
  ['reverted', { rollouts: [reverted], status: { holds: ['push/room'] } }],
])('a problem of kind %s is found, and no other', (kind, changes) => {
  expect(overview(changes).problems).toMatchObject([{ kind }])
})

test.each([
  ['a process that was stopped with a reason', { lives: [{ ...life, reason: 'repair', stoppedBy: 'ops' }] }],
  [
    'a revision that has just been published',
    { ledger: [{ ...row, standing: 'not yet' }], changeSets: [set(7, 'push/common', 0)] },
  ],
  ['a lost process that is back', { events: [event('left', 'room-1', 'fell silent', 1)] }],
  [
    'a lost process that came back and left',
    { events: [event('left', 'room-2', 'left', 1), event('left', 'room-2', 'fell silent', 2)] },
  ],
  ['a silent host that is drained', { fleet: { hosts: [{ state: 'silent', drainedBy: 'ops', processes: 0 }] } }],
  ['a reverted rollout whose names are released', { rollouts: [reverted] }],
])('%s is no problem', (_, changes) => {
  expect(overview(changes).problems).toEqual([])
})

test('a fenced predecessor leaves the process that has its name fine', () => {
  const instances = [session, { identity: room, fenced: true, connected: false }]
  const view = overview({ instances, ledger: [row, { ...row, standing: 'fenced', current: false }] })
  expect(view.problems).toEqual([])
  expect(liveViews.processes.of(view, {}).rows).toMatchObject([{ instance: 'room-1', health: 'fine' }])
})

test('the change before a problem reached its role, and came shortly before it began', () => {
  const slow = {
    usage: [{ ...life, slow: true }],
    events: [5, 15, 300].map((minutes) => event('slow', 'room-1', 'slow', minutes)),
  }
  const changeSets = [set(9, 'push/common', 10), set(8, 'billing/rates', 16), set(7, 'push/common', 20)]
  expect(overview({ ...slow, changeSets }).problems).toMatchObject([
    { sinceMs: minutesAgo(15), before: { revision: 7 } },
  ])
  expect(overview({ ...slow, changeSets: [set(7, 'push/common', 200)] }).problems[0].before).toBeUndefined()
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
