import { expect, test } from 'vitest'
import { encodeRecord } from '../../model/records.js'
import { Rollout } from '../../model/rollout/record.js'
import { RoleWatch } from './role-watch.js'

/** The first step is over, and only the processes `live` are there, none with the change. */
function standInFor(turns, live) {
  const role = 'push/room'
  const part = { role, names: [], turns, processes: turns.flat().length, step: 1, watchMs: 0, startMs: 1 }
  const rollout = new Rollout({
    value: encodeRecord('rollout', { v: 1, roles: [part] }),
    modRevision: 1,
    createRevision: 1,
  })
  const rows = new Map(
    live.map((name) => [name, { path: `${role}/${name}`, connected: true, change: { state: 'old' } }]),
  )
  const observed = {
    nowMs: 0,
    rows,
    moment: { nowMs: 0, ledSinceMs: 0 },
    deployed: [],
    agents: new Map(),
    statuses: new Map(),
    isComplete: true,
    fetching: { missing: [] },
    sessionStateOf: () => 'left',
  }
  return new RoleWatch().evaluate(rollout, part, observed).substituteCanary
}

test.each([
  ['one of the next step', [['a'], ['b', 'c']], ['c', 'b'], 'b'],
  ['a pod with a new name, when all named ones are gone', [['a'], ['b', 'c']], ['x', 'y'], 'x'],
  ['the only named one, when the last step is also for new pods', [['a'], ['b']], ['x', 'b'], 'b'],
  ['nobody, when the next step has one process anyway', [['a'], ['b'], ['c']], ['b', 'c'], undefined],
])('after a step that nobody ran, the stand-in is %s', (_, turns, live, substituteCanary) => {
  expect(standInFor(turns, live)).toBe(substituteCanary)
})
