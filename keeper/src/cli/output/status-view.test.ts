import { stripVTControlCharacters } from 'node:util'
import type { StatusResponse__Output } from '@keeper/proto'
import { afterEach, expect, test, vi } from 'vitest'
import { KeeperError } from '../../base/errors.js'
import { problemsOfKeeper } from '../../model/problems/keeper.js'
import { problemOf } from '../../model/problems/list.js'
import { plainWords } from '../../model/problems/texts.js'
import { printConfigs } from './config-table.js'
import { createOutput } from './output.js'
import { headlineText, sitesHeadline, statusHeadline } from './status-headline.js'
import { firstLines, noActivity, statusLines } from './status-view.js'
import { wrapping } from './wrapping.js'

const output = createOutput(false, { write: () => {} }, { write: () => {} })
const minutesAgo = (minutes: number) => String(Date.now() - minutes * 60_000)
const well = {
  condition: 'clean',
  noLeaderSinceMs: '0',
  waitsFor: [],
  warnings: [],
  alarms: [],
  disagreements: [],
  sources: [],
  stopped: [],
  held: [],
  parked: [],
} as unknown as StatusResponse__Output

const worded = (status) =>
  problemsOfKeeper({ ...status, certificates: [] }).map((problem) => ({
    ...problem,
    ...plainWords(problem),
  }))

test('status begins with nothing when all is well', () => {
  expect(firstLines(output, well)).toEqual([])
})

test('status begins with a lost quorum, then lists what stands still and how it goes on', () => {
  const author = 'oncall <oncall@example.org>'
  const status = {
    ...well,
    noLeaderSinceMs: minutesAgo(3),
    waitsFor: ['n2', 'n3'],
    stopped: [
      { name: 'push/room/room-1', action: 'stop', author, reason: 'exits with 134', wallMs: minutesAgo(12) },
      { name: 'push/saver', action: 'stop', author, reason: '', wallMs: minutesAgo(12) },
    ],
    held: [{ name: 'push/room', action: 'undo', author, reason: '', wallMs: minutesAgo(4) }],
    parked: [{ name: '0f3c', action: 'apply', author, reason: '', wallMs: minutesAgo(5) }],
  }
  const lines = firstLines(output, status, undefined, { problems: worded(status) })
  expect(lines[0]).toMatch(/^no-leader: The keepers have no leader · since .* \(3 min ago\)$/)
  expect(lines[1]).toContain('Slot holders stop, unless')
  expect(lines[2]).toContain('n2, n3')
  expect(lines.slice(3, -1).map((line) => line.split(/ {2,}/))).toEqual([
    ['room-1', 'stopped 12 min ago by oncall: exits with 134', 'keeper start room-1'],
    ['push/saver', 'stopped 12 min ago by oncall', 'keeper start push/saver'],
    ['push/room', 'held by undo 4 min ago by oncall', 'keeper release push/room'],
    ['0f3c', 'parked apply 5 min ago by oncall', 'keeper approve 0f3c'],
  ])
})

test('status lists problems, then what stands still, then running rollouts', () => {
  const rollout = (role, state) => ({
    role,
    state,
    reason: '',
    stateReason: '',
    stateMs: minutesAgo(1),
    waiting: [],
    undone: [],
  })
  const lines = firstLines(
    output,
    { ...well, held: [{ name: 'push/held', author: 'ops', wallMs: minutesAgo(4) }] },
    {
      slow: [],
      drained: ['host h1: drained'],
      versions: [],
      rollouts: [rollout('push/running', 'running'), rollout('push/paused', 'paused')],
    },
    { problems: worded({ ...well, alarms: ['quota'] }) },
  )
  expect(lines.join('\n').match(/^\S+/gm)).toEqual(['quota:', 'push/held', 'host', 'push/paused', 'push/running'])
})

afterEach(() => vi.useRealTimers())

const described = (kind, subject = '', more = {}) => {
  const problem = problemOf(kind, subject, more)
  return { ...problem, ...plainWords(problem) }
}
const config = { name: 'push/room', revision: '7', applied: 2, processes: 2, audience: { role: 'room' } }
const readingOf = ({ status = {}, ...rest }: Record<string, object | string | boolean> = {}) =>
  ({
    status: { ...well, memberName: 'n1', leader: 'n1', trouble: '', unowned: [], ...(status as object) },
    listed: { configs: [config] },
    members: { oldSinceMs: '0', members: [{ name: 'n1', active: true }] },
    activity: noActivity,
    problems: [],
    processes: [
      { name: 'job-0', status: { level: 'idle', condition: 'scheduled' } },
      { name: 'once-0', status: { level: 'idle', condition: 'stopped' }, placement: { state: 'done' } },
    ],
    namespace: 'default',
    ...rest,
  }) as unknown as Parameters<typeof statusLines>[1]
const timeout = new KeeperError('E_TIMEOUT', 'no answer')

test.each([
  [/^OK: no problems$/, {}],
  [/^OK: no problems that you may see$/, { hasCredentials: true }],
  [/^OK: no problems in namespace test$/, { namespace: 'test' }],
  [/^NO LEADER/, { status: { noLeaderSinceMs: '5' } }],
  [/^NO LEADER/, { problems: [described('no-leader')] }],
  [/^PROBLEMS: at least 1 open/, { problems: [described('quota'), described('unread')] }],
  [/^UNKNOWN.*incomplete/, { problems: [described('unread')] }],
  [/^UNKNOWN.*configs/, { listed: timeout }],
  [/^NOTICE.*no leader/, { status: { leader: '' } }],
  [/^NOTICE.*hung disk/, { status: { trouble: 'hung disk' } }],
  [/^NOTICE.*quota/, { status: { alarms: ['quota'] } }],
  [/^NOTICE.*unknown/, { members: undefined }],
  [/^NOTICE.*unknown/, { members: { oldSinceMs: '5', members: [] } }],
  [/^NOTICE.*keeper n3/, { members: { oldSinceMs: '0', members: [{ name: 'n3', active: false }] } }],
  [/^NOTICE.*web-0 \(crashing/, { processes: [{ name: 'web-0', status: { level: 'wrong', condition: 'crashing' } }] }],
  [/^NOTICE.*web-0 \(starting/, { processes: [{ name: 'web-0', status: { level: 'change', condition: 'starting' } }] }],
  [/^NOTICE.*web-0 \(stopped/, { processes: [{ name: 'web-0', status: { level: 'idle', condition: 'stopped' } }] }],
  [/^NOTICE.*processes is unknown · keeper ps --site bj$/, { processes: undefined }],
  [/^NOTICE.*applied push/, { listed: { configs: [{ ...config, applied: 1 }] } }],
  [/^NOTICE.*room is stopped/, { status: { stopped: [{ name: 'push/room' }] } }],
])('the first line on a terminal is %s', (line, given) => {
  expect(headlineText({ ...output, siteOption: ' --site bj' }, statusHeadline(readingOf(given)))).toMatch(line)
})

test('several sites are OK only if each one is', () => {
  const line = (...readings) =>
    headlineText(output, sitesHeadline(readings.map((reading, at) => ({ name: `s${at}`, reading }))))
  expect(line(readingOf(), readingOf())).toBe('OK: no problems at 2 sites')
  expect(line(readingOf(), timeout)).toBe('UNKNOWN: at s1')
  expect(line(timeout, readingOf({ problems: [described('quota')] }))).toBe('PROBLEMS: at s1 · UNKNOWN at s0')
})

/** What a troubled cluster prints to a stream. */
function printed(stream) {
  vi.setSystemTime(3_600_123)
  const change = { name: 'push/room', revision: 7, author: 'ann', reason: 'more', reachedMs: 60_000, wallMs: '60000' }
  const suspects = [change, { ...change, action: 'failure' }]
  const reading = readingOf({
    status: {
      version: '0.13.0',
      role: 'leader',
      term: '2',
      startedUnixMs: '123',
      clusterId: 'c1',
      storeEpoch: '1',
      appliedIndex: '36',
      flushedIndex: '0',
      systemRevision: '9',
      stateHash: 'd7621e',
      sessions: 2,
      sessionsHere: 2,
      agents: 0,
      agentsHere: 0,
      lastBackupMs: '456',
      held: [change],
      sources: [{ source: 'config', configs: 1, prefixes: [], pending: '0f3c', held: [], drift: [] }],
    },
    activity: { ...noActivity, drained: ['host h1: drained · keeper host resume h1'] },
    problems: [
      described('lost', 'push/room', { processes: ['room-1'], count: 1, sinceMs: 90_123, suspects, undo: 'r7' }),
      described('source-refused', 'config', { reason: 'expected integer, got "lots"' }),
    ],
  })
  let text = ''
  const plain = { ...createOutput(false, { ...stream, write: (part) => (text += part) }), siteOption: ' --site bj' }
  const to = plain.terminal ? wrapping(plain) : plain
  to.line(statusLines(to, reading, {}))
  printConfigs(to, [config] as never, false)
  return text
}

test.each([0, 20, 40, 120])('a terminal of %i columns gets lines that fit, and whole commands', (columns) => {
  const text = stripVTControlCharacters(printed({ isTTY: true, columns }))
  const commands = [
    'undo r7',
    'ps push/room',
    'discover push/room',
    'release push/room',
    'host resume h1',
    'pending 0f3c',
  ].map((words) => `keeper ${words} --site bj`)
  for (const command of [...commands, 'keeper stop NAME']) expect(text).toContain(command)
  expect(text.split('\n').filter((line) => line.length > (columns || 80) && !commands.includes(line.trim()))).toEqual(
    [],
  )
  expect(text).toContain('"lots"\n  Processes keep')
  expect(text.replace(/\s+/g, ' ')).toContain('Correct the files before you release')
  expect(text).not.toMatch(/clean|flushed|d7621e|\.\d{3}Z/)
})

test.each([
  [true, 'keeper status --all --site bj'],
  [false, 'keeper status --all'],
])('a cut list names the command for the rest (terminal: %s)', (isTTY, command) => {
  let text = ''
  const to = { ...createOutput(false, { isTTY, write: (part) => (text += part) }), siteOption: ' --site bj' }
  to.line(firstLines(to, well, noActivity, { problems: Array(500).fill(described('quota')) }))
  printConfigs(to, Array(500).fill(config), false)
  expect(stripVTControlCharacters(text).match(/keeper status --all.*/g)).toEqual([command, command])
})

test('piped status is byte for byte that of 0.13.0', () => {
  expect(printed({})).toMatchInlineSnapshot(`
    "lost: room-1 is gone · since 1970-01-01T00:01:30.123Z (59 min ago)
      room-1 fell silent and did not come back. If that is most of the role, callers keep those that held no slot as unknown, because they may only be cut off.
      before: r7 push/room, 59 min ago by ann: more · keeper undo r7 --site bj
      before: push/room, which it discovers, failed 59 min ago: more · keeper ps push/room
      Find out on its host whether it has ended or cannot reach the keepers. If it is gone for good, keeper stop NAME takes it from the callers. They pick these: keeper discover push/room --site bj
    source-refused: An edit was refused
      expected integer, got "lots" Processes keep the last good values.
      Correct the file and save it. Until then, config publishes nothing.
    push/room  held by rollback 59 min ago by ann: more  keeper release push/room --site bj
    host h1: drained · keeper host resume h1 --site bj

    keeper n1 0.13.0 · leader of term 2 · clean · up since 1970-01-01T00:00:00.123Z
    cluster c1 epoch 1 · applied 36 flushed 0 · r9 · 2 processes, 2 of them here · state d7621e
    last backup 60 min ago · 1970-01-01T00:00:00.456Z
    source config · 1 configs
      parked: keeper pending 0f3c --site bj
    CONFIG     REVISION  STATE  APPLIED  AUDIENCE
    push/room  r7        live   2/2      role=room
    "
  `)
})
