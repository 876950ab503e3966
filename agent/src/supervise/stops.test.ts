import { expect, test } from 'vitest'
import { newState } from '../state/state-file.js'
import { reasonNotToStart, reasonToStop } from './stops.js'

const order = { path: 'a/b/c', want: 'run', generation: 1, why: '', startMs: 30_000, program: { up: 'http' } }
const host = { machine: { hostname: () => 'h1' } }

test('a late start and a taken name each have a sentence and a cause', () => {
  const saved = newState(order, 0)
  const launching = { ...saved, report: { ...saved.report, state: 'launching', reason: 'http does not answer' } }
  const running = { started: { launch: { order } }, ageMs: 31_000, startTimeoutPausedMs: 0 }
  expect(reasonToStop(launching, host, running, undefined)).toMatchObject({
    why: 'not up within 30 s: http does not answer',
    cause: { kind: 'late', limitMs: 30_000 },
  })
  const holder = { session: '1', machine: 'h2', pid: 7 }
  expect(reasonNotToStart({ ...saved, order: { ...order, holder } }, host)).toMatchObject({
    state: 'placed',
    reason: expect.stringMatching(/^pid 7 on h2 has the name/),
    cause: { kind: 'name-taken', pid: 7 },
  })
})

test('a program that joins in a slot, and never asks for one, is stopped at its start timeout', () => {
  const slotted = { ...order, hasSlots: true, holder: { session: '1', state: 'joined' } }
  const saved = newState(slotted, 0)
  const report = { ...saved.report, state: 'running', slotHeir: { epoch: 5, session: '1' } }
  const stopAt = (ageMs, more) =>
    reasonToStop({ ...saved, report }, host, { started: { launch: { order }, hasSdk: true, ...more }, ageMs })?.cause
  expect([stopAt(29_000), stopAt(31_000), stopAt(31_000, { hasLifecycle: true })]).toEqual([
    undefined,
    { kind: 'late', limitMs: 30_000 },
    undefined,
  ])
})
