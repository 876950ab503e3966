import { expect, test } from 'vitest'
import { pick } from '../../swarm.js'
import { StepChecker } from '../checkers/steps.js'
import { Computer } from '../computer.js'
import { version } from '../room.js'
import { Service } from '../service.js'
import { killBetweenWrites } from '../users/keeper-harm.js'
import { openScene } from './scene.js'

test.each([1, 2, 3])('rollouts without agents keep their steps while leaders die (seed %i)', async (seed) => {
  const WATCH_MS = 1_500
  const roleFile = `rollout: { steps: [1, 30%, zone=bj], watch: ${WATCH_MS} }`
  const fleet = await openScene(version(1, roleFile), seed)
  const { time, random } = fleet.keepers
  const checker = new StepChecker(fleet)
  const { rooms } = fleet
  await fleet.join(fleet.add(10))
  fleet.add(3)
  for (const room of rooms) room.onValue = (own, common) => checker.took(room, own, common)
  const stopKilling = fleet.onEntry.add((changes) => {
    // At the commit of a step, during its watch, or when the next one is proposed.
    const moments = [0, random.below(WATCH_MS), WATCH_MS + 200 + random.below(200)]
    if (changes.some(({ kind }) => kind === 'rollout') && (random.unit() < 0.7 || fleet.keepers.raft.elections <= 2))
      time.after(pick(random, moments), () => fleet.leader?.crash('kill'))
  })
  const harms = [
    () => pick(random, rooms).start(),
    () => rooms.find((room) => !room.isRunning)?.start(),
    () => rooms.filter((room) => room.isRunning).length > 9 && pick(random, rooms).kill(),
    () => pick(random, rooms).computer.reset(),
  ]
  const apply = (n: number, refusedBy = []) =>
    fleet.apply(version(n, roleFile, { refusedBy }), { reason: String(n), release: ['push/room', 'push/common'] })
  for (let n = 2; n <= 5; n++) {
    await apply(n, random.unit() < 0.3 ? [pick(random, rooms).name] : [])
    for (let left = random.below(8); left > 0; left--) {
      pick(random, harms)()
      await fleet.pass(random.below(4_000))
    }
  }
  for (const room of rooms) if (!room.isRunning) room.start()
  await fleet.rolloutsEnded()
  stopKilling()
  await apply(6)
  expect(await fleet.rolloutsEnded()).toBe('done')
  await fleet.until('version 6 everywhere', () => rooms.every(({ value }) => value?.own === 6))
  expect(fleet.keepers.raft.elections).toBeGreaterThan(2)
})

test.each([1, 2, 3])(
  'each event leads to one command in each room while leaders and handlers die (seed %i)',
  async (seed) => {
    const fleet = await openScene(version(1, 'drain: 1s'), seed)
    const { random } = fleet.keepers
    const start = (role: string, instance: string, ttlMs: number, program) =>
      new Service(new Computer(fleet, instance), instance).run(async (service) =>
        program(await service.join({ cluster: 'push', role, instance, ttlMs, joinTimeoutMs: Infinity }), service),
      )
    const heard = [[], [], [], []]
    const states = new Set<string>()
    // Rooms never lose their sessions, so each of them must run each command.
    for (const [at, list] of heard.entries())
      start('room', `room-${at}`, 120_000, (keeper, service) => {
        keeper.onCommand('note', (about) => {
          list.push(about)
          return service.sleep(50)
        })
        keeper.run({ stop: () => list.push('stopped') })
      })
    const startHandler = (at: number) =>
      start('handler', `handler-${at}`, 3_000, (keeper, service) => {
        for (const kind of ['instance.left', 'instance.lost'])
          keeper.onEvent({ kind, role: 'push/visitor' }, async ({ id, instance }) => {
            for (const { state } of await keeper.command('push/room', 'note', instance, { id, atOnce: 2 }))
              states.add(state)
            await service.sleep(200)
          })
      })
    const handlers = [startHandler(0), startHandler(1)]
    await fleet.pass(2_000)
    const stage = { fleet, random, isHarmed: true }
    fleet.supervisor.downMsMax = 600
    killBetweenWrites(stage, 0.1)
    const visitors = Array.from({ length: 12 }, (_, at) => `visitor-${at}`)
    for (const name of visitors) {
      start('visitor', name, 3_000, async (keeper, service) => {
        if (random.unit() < 0.5) await keeper.leave()
        service.exit()
      })
      await fleet.pass(random.below(1_500))
      const at = random.below(6)
      handlers[at]?.exit()
      if (handlers[at]) handlers[at] = startHandler(at)
    }
    stage.isHarmed = false
    await fleet.pass(8_000)
    await fleet.settle(
      () => fleet.records('task').length + fleet.records('instance', 'push/visitor').length > 0 && 'a task is open',
    )
    expect(heard.map((list) => list.sort())).toEqual(heard.map(() => visitors.toSorted()))
    expect([...states]).toEqual(['done'])
    expect(fleet.keepers.raft.elections).toBeGreaterThan(2)
  },
)
