import { mkdirSync, mkdtempSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { newState, readState, StateFile } from './state-file.js'

test('a state that could not be written is reported once, and written as soon as it can be', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'keeper-state-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const saved = newState({ path: 'push/room/room-0', generation: 1, program: { command: ['room'] } }, 0)
  const told = []
  const file = new StateFile(folder, saved, (line) => told.push(line))
  mkdirSync(join(folder, 'state.new'))
  await file.save()
  await file.save()
  expect(told).toHaveLength(1)
  rmSync(join(folder, 'state.new'), { recursive: true })
  await expect.poll(() => readState(folder), { timeout: 20_000 }).toEqual(saved)
  expect(statSync(join(folder, 'state.json')).mode & 0o777).toBe(0o600)
})
