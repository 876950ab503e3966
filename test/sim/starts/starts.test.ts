import { describe, expect, test } from 'vitest'
import { harms, Service } from './service.js'

/** A service that has been up with a1 and b1. */
async function served(program = {}) {
  const service = new Service({ runs: true, hasCallbacks: true, initMs: 300, ...program })
  await service.publish({ a: 'a1', b: 'b1' })
  await service.start()
  return service
}

async function changedWhileDown(values, program = {}) {
  const service = await served(program)
  await service.stop()
  await service.publish(values)
  return service
}

const seen = ({ run, values, states }) => [run.state, values, states]
const outsideCalls = ['ends-main', 'ends-start', 'fails-start', 'ends-after-start']

describe('a new value at a start', () => {
  test.each(harms)('that %s gives way to the set that ran, until it is mended', async (harm) => {
    const service = await changedWhileDown({ a: harm, b: 'b2' })
    const state = harm.startsWith('ends') ? 'rejected' : 'failed'
    await service.start()
    expect(seen(service)).toEqual(['serving', ['a1', 'b1'], [state, state]])
    const { crashes } = service
    expect(crashes).toBe(state === 'rejected' ? 2 : 0)
    expect(service.keepers.configs.acks.filter((ack) => ack.revision === 2 && ack.state === 'applied')).toEqual([])

    service.kill()
    service.keepers.goDown()
    await service.start()
    expect([service.run.startedWith, service.crashes]).toEqual([['a1', 'b1'], crashes])
    service.keepers.comeBack()
    await service.stop()
    await service.start()
    await service.publish({ a: 'a3' })
    expect(seen(service)).toEqual(['serving', ['a3', 'b2'], ['applied', 'applied']])
  })

  test('stays refused when the keepers return to a process that started without them', async () => {
    const service = await changedWhileDown({ a: 'ends-call', b: 'b2' })
    await service.start()
    service.kill()
    service.keepers.goDown()
    await service.start()
    service.keepers.comeBack()
    await service.pass(60_000)
    expect([service.crashes, ...seen(service)]).toEqual([2, 'serving', ['a1', 'b1'], ['rejected', 'rejected']])
  })

  test.each([
    ['a callback', { runs: false }],
    ['`run`', { hasCallbacks: false }],
  ])('is not applied before %s, which the last start reached after 20 s', async (_, program) => {
    const service = await changedWhileDown({ a: 'a2' }, { ...program, initMs: 20_000 })
    await service.start(20_100)
    expect(service.states).toEqual(['received', 'applied'])
    await service.pass(2_000)
    expect(service.states).toEqual(['applied', 'applied'])
  })

  test('is applied in the end by a program that has dropped its callbacks', async () => {
    const service = await changedWhileDown({ a: 'a2' })
    service.program = { runs: false, hasCallbacks: false, initMs: 0 }
    await service.start(11_000)
    expect(service.states).toEqual(['applied', 'applied'])
  })

  test.each(outsideCalls)('is not blamed for an outage that %s', async (outage) => {
    for (let lastsMs = 6_000; lastsMs < 8_000; lastsMs += 500) {
      const service = await changedWhileDown({ a: 'a2' }, { hasCallbacks: false })
      service.outage = outage
      await service.start(lastsMs)
      service.outage = undefined
      await service.pass(60_000)
      const state = service.run.startedWith[0] === 'a2' ? 'applied' : 'needs restart'
      expect(seen(service)).toEqual(['serving', ['a2', 'b1'], [state, 'applied']])
      expect(service.keepers.configs.acks.filter((ack) => ['rejected', 'failed'].includes(ack.state))).toEqual([])
    }
  })

  test.each([
    ['a script', { runs: false, hasCallbacks: false }],
    ['a job', { runsAs: 'job' }],
  ])('always reaches %s, which ends early by its nature', async (_, program) => {
    const service = await changedWhileDown({ a: 'a2' }, program)
    for (let run = 0; run < 4; run++) {
      await service.start(400)
      expect(service.values).toEqual(['a2', 'b1'])
      service.kill()
    }
  })

  test('that ends a plain program gives way, if its agent says that it is a service', async () => {
    const service = await changedWhileDown({ a: 'ends-main' }, { runs: false, hasCallbacks: false, runsAs: 'service' })
    await service.start()
    expect(seen(service)).toEqual(['serving', ['a1', 'b1'], ['rejected', 'applied']])
  })
})

describe('a pushed value', () => {
  test.each(outsideCalls)('that %s comes again once the process is up as it last started', async (harm) => {
    const service = await served()
    await service.publish({ a: harm })
    await service.publish({ b: 'b2' })
    service.kill()
    await service.start()
    expect(service.run.startedWith).toEqual(['a1', 'b1'])
    expect(seen(service)).toEqual(['serving', [harm, 'b2'], ['failed', 'failed']])
    await service.publish({ a: 'a3' })
    expect(seen(service)).toEqual(['serving', ['a3', 'b2'], ['applied', 'applied']])
  })

  test('that was blamed for two kills is cleared by a restart', async () => {
    const service = await served()
    await service.publish({ a: 'a2' })
    for (const livesMs of [100, 100, 5_000]) {
      service.kill()
      await service.start(livesMs)
    }
    expect(seen(service)).toEqual(['serving', ['a2', 'b1'], ['failed', 'applied']])
    await service.stop()
    await service.start()
    expect(seen(service)).toEqual(['serving', ['a2', 'b1'], ['applied', 'applied']])
  })

  test('that ends a slow program without `run` gives way, but is not blamed for kills', async () => {
    const service = await served({ runs: false, hasCallbacks: false, runsAs: 'service', initMs: 10_000 })
    for (const [value, startedWith] of [
      ['a2', 'a2'],
      ['ends-main', 'a2'],
    ]) {
      await service.publish({ a: value })
      for (const livesMs of [5_000, 5_000, 120_000]) {
        service.kill()
        await service.start(livesMs)
      }
      expect([service.run.state, service.run.startedWith]).toEqual(['serving', [startedWith, 'b1']])
    }
    expect([service.crashes, service.states]).toEqual([2, ['failed', 'applied']])
  })

  test('needs a restart if the process has outlasted an outage on the value of its last start', async () => {
    const service = await served({ hasCallbacks: false })
    await service.publish({ a: 'a2' })
    for (const livesMs of [100, 100, 100, 100, 5_000]) {
      service.kill()
      await service.start(livesMs)
    }
    expect([service.run.startedWith, service.states]).toEqual([
      ['a1', 'b1'],
      ['needs restart', 'applied'],
    ])
  })

  test('costs no write of the notes', async () => {
    const service = await served()
    const { writes } = service
    await service.publish({ a: 'a2' })
    expect([service.values, service.writes]).toEqual([['a2', 'b1'], writes])
  })

  test.each(['ends-start', 'fails-start'])('that %s does not keep the process from its slot', async (harm) => {
    const service = new Service({ runs: true, hasCallbacks: false, initMs: 0 })
    service.keepers.publish({ '_keeper/roles/push/room': { slots: 1 } })
    await service.publish({ a: 'a1', b: 'b1' })
    await service.start()
    await service.publish({ a: harm })
    await service.stop()
    await service.start()
    expect([service.run.state, service.run.startedWith]).toEqual(['serving', ['a1', 'b1']])
  })
})

describe('a service whose `start` uses the values from before `run`', () => {
  const early = { hasCallbacks: false, readsEarly: true, runsAs: 'service', hasAgent: true }

  test('comes up in a new process after a pushed value, also without keepers', async () => {
    const service = await served(early)
    await service.publish({ a: 'fails-start' })
    service.kill()
    service.keepers.goDown()
    await service.start()
    expect([service.crashes, service.run.startedWith]).toEqual([1, ['a1', 'b1']])
  })

  test('rejects a new value only after a second process has failed with it', async () => {
    const service = await changedWhileDown({ a: 'fails-start' }, early)
    await service.start()
    expect([service.run.startedWith, service.states[0]]).toEqual([['a1', 'b1'], 'needs restart'])
    await service.stop()
    await service.start()
    expect([service.crashes, ...seen(service)]).toEqual([2, 'serving', ['a1', 'b1'], ['rejected', 'applied']])
  })

  test('takes the cure of its very first value', async () => {
    const service = new Service({ runs: true, initMs: 0, ...early })
    await service.publish({ a: 'fails-start', b: 'b1' })
    await service.start()
    expect(service.crashes).toBe(0)
    await service.publish({ a: 'a2' }, 120_000)
    expect([service.crashes, service.run.startedWith]).toEqual([1, ['a2', 'b1']])
  })

  test.each(['new', 'pushed'])('restarts once at most in an outage, and blames no %s value for it', async (how) => {
    for (const lastsMs of [3_000, 6_000, 7_000, 8_000, 8_500, 9_000, 10_000, 12_000, 15_000, 20_000, 30_000, 600_000]) {
      const service = await served(early)
      if (how === 'new') await service.stop()
      await service.publish({ a: 'a2' })
      service.kill()
      service.outage = 'fails-start'
      await service.start(lastsMs)
      service.outage = undefined
      await service.pass(60_000)
      expect([service.run.state, service.values, service.crashes <= 1]).toEqual(['serving', ['a2', 'b1'], true])
      expect([service.run.startedWith[0], service.states[0]]).not.toEqual(['a1', 'applied'])
      expect(service.keepers.configs.acks.filter((ack) => ['rejected', 'failed'].includes(ack.state))).toEqual([])
    }
  })

  test('comes up under another supervisor too', async () => {
    const service = await changedWhileDown({ a: 'fails-start' }, { ...early, hasAgent: false })
    await service.start()
    expect([service.crashes, service.run.startedWith]).toEqual([1, ['a1', 'b1']])
  })

  test('is not ended without a supervisor, and comes up after an orderly restart', async () => {
    const service = await changedWhileDown({ a: 'fails-start' }, { ...early, hasAgent: false, runsAs: undefined })
    await service.start()
    expect([service.crashes, service.run.state]).toEqual([0, 'starting'])
    await service.stop()
    await service.start()
    expect([service.run.state, service.run.startedWith]).toEqual(['serving', ['a1', 'b1']])
  })
})

test('a service is up within its start time if an outage ends well before that', async () => {
  const service = await changedWhileDown({})
  service.outage = 'fails-start'
  await service.start(45_000)
  service.outage = undefined
  await service.pass(10_000)
  expect(service.run.state).toBe('serving')
})
