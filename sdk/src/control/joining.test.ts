import { setImmediate } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { ScriptedControl } from './testing/scripted-control.js'

async function statesOfJoin(start) {
  const scripted = await new ScriptedControl().welcomed()
  await scripted.assign()
  scripted.keeper.run({ start })
  await setImmediate()
  await scripted.live(10)
  return scripted.sent('life').map(({ state }) => state.replace('LIFE_STATE_', ''))
}

test('a process that starts at once reports two states', async () => {
  expect(await statesOfJoin(() => {})).toEqual(['JOINED', 'ACTIVE'])
})

test('a start that takes its time is reported', async () => {
  expect(await statesOfJoin(() => new Promise(() => {}))).toEqual(['JOINED', 'STARTING'])
})
