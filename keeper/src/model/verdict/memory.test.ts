import { expect, test } from 'vitest'
import { healthOf } from '../health.js'
import { Memory } from './memory.js'

const CHANGE_MS = 1_000_000
const at = (seconds) => CHANGE_MS + seconds * 1_000
const exit = (seconds, age) => ({
  wallMs: at(seconds),
  ageMs: age * 1_000,
  reason: 'exit code 1',
  cause: { kind: 'exited', exitCode: 1 },
})
const oldExits = [exit(-242, 0.5), exit(-240, 0.5)]
const running = { state: 'running', sinceWallMs: at(-239), hasJoined: true, restarts: 0, exits: [] }
/** Its generation began with a restart for ill health. */
const restarted = { unhealthySinceMs: at(-300) }

/** Whether the first look, just after the change, takes a deployed process for sick before. */
function wasSick(run, placement = {}) {
  const process = {
    path: 'shop/web/web-0',
    placement: { host: 'h1', generation: 1, wallMs: at(-250), program: {}, ...placement },
    run: { generation: 1, reason: '', ...run },
  }
  const context = { nowMs: at(0.1), ledSinceMs: 0, role: { startMs: 60_000 }, host: { state: 'up', sinceWallMs: 0 } }
  const look = {
    process,
    health: healthOf(process, context),
    isReached: true,
    isConcerned: true,
    reachedMs: CHANGE_MS,
    arrival: 'due',
    presence: 'here',
    harms: [],
    old: { changeMs: CHANGE_MS },
  }
  return new Memory({ wasSick: false, isNewcomer: false, provenMs: 0, faults: [] }).update(look, 0).wasSick
}

const crashed = (last, lastExitWallMs) => ({
  state: 'backoff',
  sinceWallMs: lastExitWallMs,
  restarts: 3,
  exits: [...oldExits, last],
  failingSinceWallMs: at(-242),
  lastExitWallMs,
})

test.each([
  ['on a host whose clock is behind', crashed(exit(-0.01, 239), at(0.03)), {}],
  ['after a cure, before its agent reports the exit', { ...running, exits: oldExits }, restarted],
  [
    'after a cure of a sickness without exits',
    { ...crashed(exit(0.02, 239), at(0.03)), restarts: 1, exits: [exit(0.02, 239)] },
    restarted,
  ],
])('a process that served for minutes and dies of a change was not sick: %s', (_, run, placement) => {
  expect(wasSick(run, placement)).toBe(false)
})

test.each([
  ['crashed again just before the change', crashed(exit(-1, 238), at(-0.9)), {}],
  ['has only just been restarted for its sickness', { ...running, sinceWallMs: at(-1) }, restarted],
  ['still fails its probe after a restart', { ...running, probeFault: 'no', probeFaultWallMs: at(-200) }, restarted],
])('a process was sick if it %s', (_, run, placement) => {
  expect(wasSick(run, placement)).toBe(true)
})
