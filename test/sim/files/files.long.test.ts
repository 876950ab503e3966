import { syncBuiltinESMExports } from 'node:module'
import timers from 'node:timers/promises'
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { seededRandom } from '../../../keeper/src/base/testing/seeded-random.js'
import { setTimeout as virtualSleep } from '../changes/stand-ins/timers.js'
import { BAD_INSTANCE, kinds, World } from './world.js'

/** `KEEPER_FILE_SEEDS=1000` runs more seeds. */
const SEEDS = Array.from({ length: Number(process.env.KEEPER_FILE_SEEDS ?? 40) }, (_, at) => at + 1).concat(
  process.env.SEED ? [Number(process.env.SEED)] : [],
)

// Fake timers leave `node:timers/promises` alone. This file has a process of its own.
timers.setTimeout = virtualSleep
syncBuiltinESMExports()

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance', 'Date'] }))
afterEach(() => void vi.clearAllTimers())

const pass = (seconds) => vi.advanceTimersByTimeAsync(seconds * 1_000)

async function serving(onChange) {
  const world = new World(onChange)
  const first = world.publish('good')
  await pass(5)
  expect([world.faults, world.row, world.serves]).toEqual([[], { state: 'applied', reason: '', runs: first }, first])
  return { world, first }
}

test('an agent that is killed during a refused reload does not report it as signalled', async () => {
  const { world, first } = await serving('signal')
  world.publish('declined')
  await pass(5)
  world.killAgent()
  world.startAgent()
  await pass(30)
  expect(world.row).toMatchObject({ state: 'failed', runs: first })
})

describe('a set that a reload has proven, and that no start can use', () => {
  async function reloaded() {
    const { world, first } = await serving('signal')
    world.publish('warm')
    await pass(5)
    const last = world.publish('warm')
    await pass(5)
    world.list(['b'])
    await pass(5)
    world.starts.length = 0
    return { world, first, last }
  }

  test('gives way to that of the last start, with today’s list, and comes again by a reload', async () => {
    const { world, first, last } = await reloaded()
    for (const _time of [1, 2]) {
      world.restart()
      await pass(60)
      expect(world.starts.splice(0)).toEqual([`${last} b`, `${last} b`, `${first} b`])
      expect([world.program.runs, world.row.state]).toEqual([`${last} b`, 'applied'])
    }
  })

  test('does so after a reboot without keepers', async () => {
    const { world, last } = await reloaded()
    world.killAgent()
    world.killProgram()
    world.disk.clear()
    world.areKeepersUp = false
    world.startAgent()
    await pass(60)
    expect([world.serves, world.faults]).toEqual([last, []])
  })

  test('does so beside a refused change', async () => {
    const { world, first } = await reloaded()
    world.publish('declined')
    await pass(30)
    world.killProgram()
    await pass(90)
    expect([world.serves, world.row]).toMatchObject([first, { state: 'failed', runs: first }])
  })

  test.each([2, 3, 4, 5, 6, 30])('serves after an outage of %i s has failed all starts', async (seconds) => {
    const { world, last } = await reloaded()
    world.isUnusable = () => true
    world.restart()
    await pass(seconds)
    world.isUnusable = () => false
    await pass(60)
    expect([world.program.runs, world.row.state]).toEqual([`${last} b`, 'applied'])
  })
})

describe.each(['signal', 'restart'])('with onChange: %s', (onChange) => {
  test.each(['declined', 'deadly'])('no start uses a set that was %s, with or without keepers', async (kind) => {
    const { world, first } = await serving(onChange)
    world.publish(kind)
    await pass(30)
    expect(world.row).toMatchObject({ state: 'failed', runs: first })
    expect([...world.disk.values()]).toEqual([`${first} a`, `${first} a`])
    world.starts.length = 0
    for (const end of [() => world.killProgram(), () => world.restart()]) {
      end()
      await pass(60)
      expect(world.row).toMatchObject({ state: 'failed', runs: first })
    }
    // A reboot, which also empties the folder of the files.
    world.killAgent()
    world.killProgram()
    world.disk.clear()
    world.areKeepersUp = false
    world.startAgent()
    await pass(5)
    expect(world.serves).toBe(first)
    expect(world.starts).toEqual(Array(3).fill(`${first} a`))
  })

  test('a change that was refused gets a new attempt after its undo', async () => {
    const { world, first } = await serving(onChange)
    const second = world.publish('deadly')
    await pass(30)
    world.publish('good', first)
    await pass(30)
    expect(world.row).toMatchObject({ state: 'applied', runs: first })
    const before = world.program
    world.publish('deadly', second)
    await pass(30)
    expect([world.program === before, world.serves]).toEqual([false, first])
  })

  test('a list that the program refuses does not keep it from starting', async () => {
    const { world, first } = await serving(onChange)
    world.list(['a', BAD_INSTANCE])
    await pass(30)
    world.killProgram()
    await pass(120)
    expect(world.program.runs).toBe(`${first} a`)
    expect(world.row.state).toBe('failed')
    world.list(['a', 'b'])
    await pass(60)
    expect([world.program.runs, world.row.state]).toEqual([`${first} a,b`, 'applied'])
  })

  test.each([3, 4, 5, 6])('a good change arrives after an outage of %i s has failed the starts', async (seconds) => {
    const { world } = await serving(onChange)
    world.isUnusable = () => true
    world.restart()
    const second = world.publish('good')
    await pass(seconds)
    world.isUnusable = () => false
    await pass(60)
    expect([world.serves, world.row.state]).toEqual([second, 'applied'])
  })

  test('a proven set whose password is revoked gives way to the refused one', async () => {
    const { world, first } = await serving(onChange)
    world.isUnusable = (text) => !text.startsWith(first)
    world.restart()
    const second = world.publish('good')
    await pass(60)
    expect([world.serves, world.row.state]).toEqual([first, 'failed'])
    world.isUnusable = (text) => text.startsWith(first)
    world.killProgram()
    await pass(10)
    expect([world.serves, world.row.state]).toEqual([second, 'applied'])
  })

  test('on a full disk the program starts with its files, the cause is named, and the change follows', async () => {
    const { world, first } = await serving(onChange)
    world.isDiskFull = true
    const second = world.publish('good')
    await pass(60)
    world.killProgram()
    await pass(60)
    expect([world.serves, world.starts.length]).toEqual([first, 2])
    expect(world.row).toEqual({ state: 'failed', reason: 'the disk is full', runs: first })
    world.isDiskFull = false
    await pass(30)
    expect([world.serves, world.row.state]).toEqual([second, 'applied'])
  })

  test('after kill -9 between two files, the start without keepers has one set', async () => {
    const { world, first } = await serving(onChange)
    world.afterWrite = () => world.killAgent()
    world.publish('good')
    await pass(5)
    expect(new Set(world.disk.values()).size).toBe(2)
    Object.assign(world, { afterWrite: undefined, areKeepersUp: false })
    world.killProgram()
    world.startAgent()
    await pass(5)
    expect([world.serves, world.faults]).toEqual([first, []])
  })

  test('the last good values of a released agent stand in for a proven set', async () => {
    const { world, first } = await serving(onChange)
    world.killAgent()
    world.killProgram()
    world.memory = undefined
    world.publish('deadly')
    world.startAgent()
    await pass(10)
    expect([world.serves, world.row.state]).toEqual([first, 'failed'])
  })

  test('a first start has only the newest set, and takes the one that cures it', async () => {
    const world = new World(onChange)
    const bad = world.publish('deadly')
    await pass(10)
    expect(new Set(world.starts)).toEqual(new Set([`${bad} a`]))
    const cure = world.publish('good')
    await pass(5)
    expect([world.serves, world.row.state]).toEqual([cure, 'applied'])
  })

  test.each(SEEDS)('a program that has served comes up again, with one set: seed %i', async (seed) => {
    const random = seededRandom(seed)
    const pick = (all) => all[random.below(all.length)]
    const { world } = await serving(onChange)
    const steps = {
      change: () => world.areKeepersUp && world.publish(pick(['good', ...kinds])),
      undo: () => world.areKeepersUp && world.publish('good', pick(world.values.slice(1))),
      list: () => world.list(['a', pick(['b', 'c', 'd', BAD_INSTANCE])]),
      kill: () => world.killProgram(),
      restart: () => world.restart(),
      killAgent: () => world.killAgent(),
      startAgent: () => world.startAgent(),
      killBetweenFiles() {
        world.afterWrite = () => {
          world.afterWrite = undefined
          world.killAgent()
        }
      },
      keepers() {
        world.areKeepersUp = !world.areKeepersUp
        world.push()
      },
    }
    const done = []
    for (let round = 0; round < 4; round++) {
      for (let count = 0; count < 10; count++) {
        const [step, seconds] = [pick(['change', 'startAgent', ...Object.keys(steps)]), pick([0, 0.02, 0.3, 1, 3, 12])]
        steps[step]()
        await pass(seconds)
        done.push(`${step} ${seconds} s: wants ${world.values.at(-1)} ${world.instances}, serves ${world.serves}`)
      }
      world.afterWrite = undefined
      world.startAgent()
      await pass(90)
      const story = `${done.join('\n')}\n${JSON.stringify(world.row)}\n`
      expect(world.faults, story).toEqual([])
      expect(world.serves, story).toBeDefined()
      if (world.areKeepersUp && world.row.state !== 'received') expect(world.row.runs, story).toBe(world.serves)
    }
    world.areKeepersUp = true
    world.list(['a'])
    const last = world.publish('good')
    await pass(60)
    expect([world.program.runs, world.row.state]).toEqual([`${last} a`, 'applied'])
  })
})
