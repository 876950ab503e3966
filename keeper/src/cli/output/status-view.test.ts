import type { StatusResponse__Output } from '@keeper/proto'
import { expect, test } from 'vitest'
import { problemsOfKeeper } from '../../model/problems/keeper.js'
import { plainWords } from '../../model/problems/texts.js'
import { warningsByKind } from '../../model/sentences.js'
import { createOutput } from './output.js'
import { firstLines } from './status-view.js'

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
  problemsOfKeeper({ ...status, ...warningsByKind(status.warnings) }).map((problem) => ({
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
  const lines = firstLines(output, status, undefined, worded(status))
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
    worded({ ...well, alarms: ['quota'] }),
  )
  expect(lines.join('\n').match(/^\S+/gm)).toEqual(['quota:', 'push/held', 'host', 'push/paused', 'push/running'])
})
