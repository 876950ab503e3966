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

/** A reboot, which also empties the folder of the files. */
function rebootWithoutKeepers(world) {
  world.killAgent()
  world.killProgram()
  world.disk.clear()
  world.areKeepersUp = false
  world.startAgent()
}

describe('a set that nothing tells the program of', () => {
  async function unread() {
    const { world, first } = await serving(undefined)
    const second = world.publish('good')
    await pass(60)
    expect([world.serves, world.disk.get('main')]).toEqual([first, `${second} a`])
    expect(world.row).toMatchObject({ state: 'unread', runs: first })
    return { world, first, second }
  }

  test('is applied by the next start', async () => {
    const { world, second } = await unread()
    world.killProgram()
    await pass(5)
    expect([world.faults, world.row]).toEqual([[], { state: 'applied', reason: '', runs: second }])
  })

  test('needs no restart once the old text is back', async () => {
    const { world, first } = await unread()
    world.publish('good', first)
    await pass(5)
    expect([world.starts.length, world.row.state]).toEqual([1, 'applied'])
  })

  test('is not the last good one', async () => {
    const { world, first } = await unread()
    rebootWithoutKeepers(world)
    await pass(5)
    expect(world.serves).toBe(first)
  })

  test('stays on disk under a program that an agent adopts without keepers', async () => {
    const { world, second } = await unread()
    world.killAgent()
    world.areKeepersUp = false
    world.startAgent()
    await pass(60)
    expect([world.starts.length, world.disk.get('main')]).toEqual([1, `${second} a`])
  })
})

test.each([false, true])(
  'the set of a standby is the last good one only if it has started since: %s',
  async (starts) => {
    const { world, first } = await serving('signal')
    world.isStandby = true
    world.killProgram()
    await pass(5)
    const second = world.publish('good')
    await pass(15)
    expect(world.row).toMatchObject({ state: 'applied', runs: second })
    world.isStandby = !starts
    await pass(5)
    rebootWithoutKeepers(world)
    world.isStandby = false
    await pass(15)
    expect(world.serves).toBe(starts ? second : first)
  },
)

describe('a set that a reload has refused', () => {
  async function refusing() {
    const { world, first } = await serving('signal')
    const refused = world.publish('declined')
    await pass(25)
    expect(world.row).toMatchObject({ state: 'failed', runs: first })
    expect([...world.disk.values()]).toEqual([`${first} a`, `${first} a`])
    world.starts.length = 0
    return { world, first, refused }
  }

  test.each([0, 10])('is used by no start, with or without keepers, also %i s later in an offer', async (seconds) => {
    const { world, first } = await refusing()
    await pass(seconds)
    for (const end of [() => world.killProgram(), () => world.restart()]) {
      end()
      await pass(15)
      expect(world.row).toMatchObject({ state: 'failed', runs: first })
    }
    rebootWithoutKeepers(world)
    await pass(5)
    expect([world.serves, world.starts]).toEqual([first, Array(3).fill(`${first} a`)])
  })

  test('is offered again with a backoff, and stays failed meanwhile', async () => {
    const { world, first, refused } = await refusing()
    const offeredAt = []
    for (let second = 0; second < 1_400; second++) {
      world.reloads.length = 0
      await pass(1)
      if (world.reloads.includes(`${refused} a`)) offeredAt.push(second)
      expect([world.serves, world.row.state]).toEqual([first, 'failed'])
    }
    // Each offer waits 20 s for a new worker.
    const pauses = offeredAt.slice(1).map((at, index) => Math.round((at - offeredAt[index] - 20) / 10) * 10)
    expect(pauses).toEqual([20, 40, 80, 160, 300, 300, 300])
  })

  test('is applied when its cause has passed, and the next start uses it', async () => {
    const { world, first } = await serving('signal')
    world.isPortTaken = true
    const second = world.publish('good')
    await pass(25)
    world.killProgram()
    await pass(5)
    expect([world.serves, world.row.state]).toEqual([first, 'failed'])
    world.isPortTaken = false
    await pass(15)
    expect([world.serves, world.row.state]).toEqual([second, 'applied'])
    world.killProgram()
    await pass(5)
    expect(world.starts).toEqual([`${first} a`, `${first} a`, `${second} a`])
  })

  test('stays refused while the lists change, also to one that is refused too', async () => {
    const { world, first } = await refusing()
    for (const instances of [['b'], ['b', BAD_INSTANCE]]) {
      world.list(instances)
      await pass(60)
      world.killProgram()
      await pass(5)
      expect(world.program.runs).toBe(`${first} b`)
    }
  })

  test('is forgotten when the program takes a later change', async () => {
    const { world, refused } = await refusing()
    world.publish('good')
    await pass(5)
    world.killAgent()
    world.killProgram()
    world.publish('declined', refused)
    world.startAgent()
    await pass(1)
    expect(world.starts).toEqual([`${refused} a`])
  })
})

test('a list that a reload has refused does not keep the program from starting', async () => {
  const { world, first } = await serving('signal')
  world.list(['a', BAD_INSTANCE])
  await pass(30)
  world.list(['b', BAD_INSTANCE])
  world.killProgram()
  await pass(120)
  expect([world.program.runs, world.row.state]).toEqual([`${first} a`, 'failed'])
  world.list(['a', 'b'])
  await pass(60)
  expect([world.program.runs, world.row.state]).toEqual([`${first} a,b`, 'applied'])
})

test('a change that meets a stopping program is not signalled, and does not become its last good set', async () => {
  const { world, first } = await serving('signal')
  world.program.isStopping = true
  world.publish('deadly')
  await pass(5)
  expect([world.row.state, world.reloads]).toEqual(['received', []])
  rebootWithoutKeepers(world)
  await pass(5)
  expect(world.serves).toBe(first)
})

describe('a failed probe after a reload', () => {
  async function ailing() {
    const { world } = await serving('signal')
    world.isAiling = () => true
    const second = world.publish('good')
    await pass(120)
    expect([world.row, world.reloads]).toMatchObject([{ state: 'failed', runs: second }, [`${second} a`]])
    return { world, second }
  }

  test('leaves the program on the live files, also with new lists, and ends with its recovery', async () => {
    const { world, second } = await ailing()
    world.list(['b'])
    await pass(30)
    expect(world.program.runs).toBe(`${second} b`)
    world.isAiling = () => false
    await pass(10)
    expect([world.program.runs, world.row.state]).toEqual([`${second} b`, 'applied'])
  })

  test('does not change the files of the next start', async () => {
    const { world, second } = await ailing()
    world.killProgram()
    await pass(5)
    expect([world.serves, world.row.state]).toEqual([second, 'applied'])
  })
})

describe.each(['signal', 'restart'])('with onChange: %s', (onChange) => {
  test('each start uses a deadly set while it is live, and the old one after its undo', async () => {
    const { world, first } = await serving(onChange)
    world.starts.length = 0
    const deadly = world.publish('deadly')
    await pass(60)
    expect([new Set(world.starts), world.faults]).toEqual([new Set([`${deadly} a`]), []])
    world.publish('good', first)
    await pass(5)
    expect([world.serves, world.row.state]).toEqual([first, 'applied'])
  })

  test('no start uses a set while the check refuses it, and the program gets it when the check passes', async () => {
    const { world, first } = await serving(onChange)
    world.isRejected = (value) => value !== first
    const second = world.publish('good')
    await pass(5)
    world.killProgram()
    await pass(600)
    expect([world.serves, world.row.state, world.starts.length]).toEqual([first, 'rejected', 2])
    world.isRejected = () => false
    await pass(40)
    expect([world.serves, world.row.state, world.faults]).toEqual([second, 'applied', []])
  })

  test('without keepers a start uses the last good set, and the live one follows when they answer', async () => {
    const { world, first } = await serving(onChange)
    world.isUnusable = (text) => !text.startsWith(first)
    world.restart()
    const second = world.publish('good')
    await pass(30)
    expect(world.serves).toBeUndefined()
    rebootWithoutKeepers(world)
    await pass(5)
    expect(world.serves).toBe(first)
    Object.assign(world, { isUnusable: () => false, areKeepersUp: true })
    world.push()
    await pass(5)
    expect([world.serves, world.row.state]).toEqual([second, 'applied'])
    rebootWithoutKeepers(world)
    await pass(5)
    expect([world.serves, world.faults]).toEqual([second, []])
  })

  test.each([2, 12, 300])('an outage of %i s that fails all starts brings no earlier set back', async (seconds) => {
    const { world, first } = await serving(onChange)
    const second = world.publish('good')
    await pass(10)
    world.starts.length = 0
    world.isUnusable = (text) => !text.startsWith(first)
    world.restart()
    await pass(seconds)
    world.isUnusable = () => false
    await pass(5)
    expect([new Set(world.starts), world.serves, world.row.state]).toEqual([
      new Set([`${second} a`]),
      second,
      'applied',
    ])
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

  test('a start uses the live set that 0.14.0 has blamed', async () => {
    const { world } = await serving(onChange)
    const { configs, text } = world.memory
    const second = world.publish('good')
    await pass(10)
    world.killAgent()
    world.killProgram()
    const blamed = JSON.parse(world.memory.text).proven
    const refusals = [{ key: blamed.source, blame: 'firm', reason: 'the program ended before it was up' }]
    const stored = { proven: JSON.parse(text).proven, spare: blamed, failedStarts: 2, refusals, isJob: false }
    world.memory = {
      configs: { ...configs, 'spare:shop/edge': world.memory.configs['shop/edge'] },
      text: JSON.stringify(stored),
    }
    world.startAgent()
    await pass(5)
    expect([world.serves, world.row.state, world.faults]).toEqual([second, 'applied', []])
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

  test.each(SEEDS)('a program starts only with what is live, but for the two exceptions: seed %i', async (seed) => {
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
      outage() {
        const untilMs = Date.now() + 10_000
        world.isUnusable = () => Date.now() < untilMs
        world.isAiling = world.isUnusable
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
      const live = world.values.at(-1)
      if (!world.areKeepersUp) continue
      if (live.startsWith('good') && !world.instances.includes(BAD_INSTANCE))
        expect([world.serves, world.row.state], story).toEqual([live, 'applied'])
      if (world.serves && world.row.state !== 'received') expect(world.row.runs, story).toBe(world.serves)
    }
    world.areKeepersUp = true
    world.list(['a'])
    const last = world.publish('good')
    await pass(60)
    expect([world.program.runs, world.row.state]).toEqual([`${last} a`, 'applied'])
  })
})
