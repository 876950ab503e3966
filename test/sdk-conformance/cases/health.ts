import { shortTtl, shortTtlMs } from '../../harness/short-timings.js'
import { each, eventually, pairs, timed } from '../declare.js'

each('three failed health checks make a process unhealthy and hide it, until one passes', async (given) => {
  const { scene, sdk, expect } = given
  const room = await scene.run(sdk, 'room/a')
  await scene.run(sdk, 'room/b')
  const picked = () => room.ask('pickMany', { role: scene.name('room'), count: 2 })
  await room.block('health').ask('health')
  await (await room.next('health')).end({ panic: 'nil map' })
  await (await room.next('health')).end({ error: 'no database' })
  expect(await scene.health('room/a')).toMatchObject({ state: 'healthy' })
  await (await room.next('health')).end({ error: 'no database' })
  const unhealthy = { state: 'unhealthy', reason: expect.stringContaining('the health function') }
  await expect.poll(() => scene.health('room/a'), eventually).toMatchObject(unhealthy)
  await expect.poll(picked, eventually).toEqual(['b'])
  await (await room.next('health')).end()
  room.blocking.clear()
  await expect.poll(picked, eventually).toHaveLength(2)
  expect(await scene.health('room/a')).toMatchObject({ state: 'healthy' })
})

pairs('a holder whose health function hangs hands its slot over, and takes none until it returns', async (given) => {
  const { scene, sdk, other, expect } = given
  await scene.setRole('register', { slots: 1 })
  const holder = await scene.run(sdk, 'register/a')
  await holder.block('health').ask('health')
  const standby = await scene.run(other, 'register/b', { state: 'standby' })
  const check = await holder.next('health')
  await check.cancelled()
  await standby.next('start')
  await scene.reaches('register/a', 'standby')
  const hung = { state: 'unhealthy', reason: 'the health function did not return within 2 s' }
  expect(await scene.health('register/a')).toMatchObject(hung)

  await standby.kill('SIGTERM')
  const leftAt = performance.now()
  await scene.until('the time in which it refuses the vacant slot', () => performance.now() > leftAt + 1_500)
  expect(holder.callbacks).toEqual(['start', 'health', 'drain', 'stop'])
  await check.end()
  await scene.reaches('register/a', 'active')
  expect(await scene.health('register/a')).toMatchObject({ state: 'healthy' })
})

timed.pairs('a holder whose drain and stop hang gives its slot up in time, and is unhealthy', async (given) => {
  const { scene, sdk, other, expect } = given
  const limitMs = 200
  await scene.setRole('register', { slots: 1, drain: limitMs, stop: limitMs })
  const holder = (await scene.run(sdk, 'register/a', { env: shortTtl() })).block('drain', 'stop')
  const standby = await scene.run(other, 'register/b', { state: 'standby' })
  await scene.setStopped('register/a', true)
  const drain = await holder.next('drain')
  const start = await standby.next('start')
  // The work may go on after its time limits, so the holder keeps the slot for one more TTL.
  expect(start.at - drain.at).toBeGreaterThan(shortTtlMs())
  expect(start.at - drain.at).toBeLessThan(2 * limitMs + 1.5 * shortTtlMs())
  await scene.setStopped('register/a', false)
  const hung = { state: 'unhealthy', reason: expect.stringContaining('has not returned') }
  expect(await scene.health('register/a')).toMatchObject(hung)
})
