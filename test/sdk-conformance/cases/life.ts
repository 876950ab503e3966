import { shortTtl, shortTtlMs } from '../../harness/short-timings.js'
import { each, eventually, pairs, timed } from '../declare.js'

pairs('a process is found after its start, and hidden before its drain', async ({ scene, sdk, other, expect }) => {
  const [room, gate] = await Promise.all([scene.join(sdk, 'room/a'), scene.join(other, 'gate/g')])
  const picked = () => gate.ask('pick', { role: scene.name('room'), keys: ['user'] })
  await room.block('start', 'drain', 'stop').ask('run')
  const start = await room.next('start')
  await scene.reaches('room/a', 'starting')
  expect(await picked()).toEqual([null])
  await start.end()
  await expect.poll(picked, eventually).toEqual(['a'])

  const stoppedAt = performance.now()
  await scene.setStopped('room/a', true)
  const drain = await room.next('drain')
  expect(drain.at - stoppedAt, 'requests on their way get 300 ms').toBeGreaterThan(290)
  expect(await picked()).toEqual([null])
  await scene.reaches('room/a', 'draining')
  expect(room.all('cancelled'), 'the work of start goes on during the drain').toEqual([])
  await drain.end()
  await (await room.next('stop')).end()
  await scene.reaches('room/a', 'standby')

  await scene.setStopped('room/a', false)
  await room.next('start')
  expect(room.callbacks).toEqual(['start', 'drain', 'stop', 'start'])
})

each('a stop at once skips the drain, or cuts it short', async ({ scene, sdk, expect }) => {
  const room = (await scene.run(sdk, 'room/a')).block('drain')
  await scene.setStopped('room/a', true, true)
  await scene.reaches('room/a', 'standby')
  expect(room.callbacks).toEqual(['start', 'stop'])
  await scene.setStopped('room/a', false)
  await scene.reaches('room/a', 'active')
  await scene.setStopped('room/a', true)
  const drain = await room.next('drain')
  await scene.setStopped('room/a', true, true)
  await drain.cancelled()
  await drain.end()
  await scene.reaches('room/a', 'standby')
  expect(room.callbacks).toEqual(['start', 'stop', 'start', 'drain', 'stop'])
})

timed.each('a start that fails or panics is reported, and repeated later each time', async ({ scene, sdk, expect }) => {
  const room = await scene.join(sdk, 'room/a')
  await room.block('start').ask('run')
  let start = await room.next('start')
  for (const [how, waitMs] of [
    [{ error: 'port taken' }, 1_000],
    [{ panic: 'no such table' }, 2_000],
  ]) {
    const failedAt = performance.now()
    await start.end(how)
    const reason = async () => (await scene.process('room/a')).reason
    await expect.poll(reason, eventually).toContain(how.error ?? how.panic)
    start = await room.next('start')
    expect(start.at - failedAt).toBeGreaterThan(waitMs - 50)
  }
  await start.end()
  await scene.reaches('room/a', 'active')
  expect(room.callbacks).toEqual(['start', 'start', 'start'])
})

each('a start past its time limit is cancelled, and stopped when it ends', async ({ scene, sdk, expect }) => {
  await scene.setRole('room', { start: '1s' })
  const room = await scene.join(sdk, 'room/a')
  await room.block('start').ask('run')
  const start = await room.next('start')
  expect((await start.cancelled()).error).toMatchObject({ code: 'E_TIMEOUT' })
  room.blocking.clear()
  await start.end()
  await room.next('stop')
  await scene.reaches('room/a', 'active')
  await expect.poll(() => room.all('start').length - room.all('stop').length, eventually).toBe(1)
})

timed.each('progress begins the time limit of a drain anew', async ({ scene, sdk, expect }) => {
  await scene.setRole('room', { drain: '2s' })
  const room = (await scene.run(sdk, 'room/a')).block('drain')
  await scene.setStopped('room/a', true)
  const drain = await room.next('drain')
  let [share, progressAt] = [0, 0]
  await scene.until('more time than the limit', async () => {
    progressAt = performance.now()
    share += 0.001
    await drain.ask('progress', { share })
    return progressAt > drain.at + 2_500
  })
  // The same share is no progress.
  await scene.until('the end of the limit', async () => {
    await drain.ask('progress', { share })
    return room.all('cancelled').some(({ n }) => n === drain.n)
  })
  const { at, error } = await drain.cancelled()
  expect(error).toMatchObject({ code: 'E_TIMEOUT' })
  expect(at - progressAt).toBeGreaterThan(1_950)
  await drain.end()
  await room.next('stop')
  await scene.reaches('room/a', 'standby')
})

each('SIGTERM drains, stops, cancels commands and leaves', async ({ scene, sdk, expect }) => {
  const room = await scene.run(sdk, 'room/a', { serves: ['work'] })
  room.block('command')
  scene.command('room/a', 'work')
  const command = await room.next('command')
  const ended = room.kill('SIGTERM')
  await command.cancelled()
  command.end()
  await ended
  expect(room.callbacks).toEqual(['start', 'command', 'drain', 'stop'])
  await expect.poll(() => scene.process('room/a'), eventually).toBeUndefined()
})

each('after leaving, requests fail', async ({ scene, sdk, expect }) => {
  const room = await scene.run(sdk, 'room/a')
  await room.ask('leave')
  expect(room.callbacks).toEqual(['start', 'drain', 'stop'])
  expect(await room.ask('status')).toBe('left')
  await expect(room.ask('get', { key: 'k' })).rejects.toMatchObject({ code: 'E_STOPPED' })
})

pairs('a newer process of the same name fences the older one for good', async ({ scene, sdk, other, expect }) => {
  await scene.publish({ room: { n: 1 } })
  const [name, role] = [scene.name('room'), scene.name('room')]
  const older = await scene.run(sdk, 'room/a')
  await older.ask('watch', { name })
  await expect.poll(() => older.ask('pick', { role, keys: ['user'] }), eventually).toEqual(['a'])
  const newer = await scene.run(other, 'room/a')
  await older.next('stop')
  expect(await older.ask('status')).toBe('fenced')
  await expect(older.ask('get', { key: 'k' })).rejects.toMatchObject({ code: 'E_FENCED' })
  await expect(older.ask('send', { to: role, name: 'work' })).rejects.toMatchObject({ code: 'E_FENCED' })
  expect(await older.ask('read', { name })).toMatchObject({ value: { n: 1 } })
  expect(await scene.process('room/a')).toMatchObject({ pid: newer.pid })
  expect(older.callbacks).toEqual(['start', 'drain', 'stop'])
  const problems = async () =>
    (await scene.client.call('problems', 'List', {})).problems.filter((one) => one.role === role)
  await expect
    .poll(problems, eventually)
    .toMatchObject([{ kind: 'fenced', reason: expect.stringContaining(`pid ${older.pid} `) }])
  older.signal('SIGTERM')
  await expect.poll(problems, eventually).toEqual([])
})

timed.each('a process that returns after its TTL does not take its name back', async ({ scene, sdk, expect }) => {
  const older = await scene.run(sdk, 'room/a', { env: shortTtl() })
  older.signal('SIGSTOP')
  await expect.poll(() => scene.process('room/a'), eventually).toBeUndefined()
  const newer = await scene.run(sdk, 'room/a')
  older.signal('SIGCONT')
  await expect.poll(() => older.ask('status'), eventually).toBe('fenced')
  expect(await scene.process('room/a')).toMatchObject({ pid: newer.pid })
})

timed.each('a process whose session ended restates everything in a new one', async ({ scene, sdk, expect }) => {
  await scene.publish({ room: { n: 1 } })
  const room = await scene.run(sdk, 'room/a', { env: shortTtl(), serves: ['work'] })
  await room.ask('watch', { name: scene.name('room') })
  room.signal('SIGSTOP')
  await expect.poll(() => scene.process('room/a'), eventually).toBeUndefined()
  const revision = await scene.publish({ room: { n: 2 } })
  room.signal('SIGCONT')
  await scene.reaches('room/a', 'active')
  await scene.ledger('room', 'applied', revision)
  expect(await scene.command('room/a', 'work').answer).toMatchObject({ state: 'done' })
  expect(room.callbacks).toEqual(['start', 'update', 'command'])
})

timed.each('callbacks that block stop neither heartbeats nor requests', async ({ scene, sdk, expect }) => {
  await scene.setRole('room', { slots: 1 })
  await scene.publish({ room: { n: 1 } })
  const room = await scene.join(sdk, 'room/a', shortTtl())
  room.block('start', 'update', 'command', 'lock')
  await room.ask('watch', { name: scene.name('room') })
  await room.ask('serve', { name: 'work' })
  await room.ask('run', { needsSlot: true })
  const start = await room.next('start')
  room.ask('lock', { name: scene.name('lock') })
  scene.command('room/a', 'work')
  await scene.publish({ room: { n: 2 } })
  const [lock] = await Promise.all(['lock', 'update', 'command'].map((name) => room.next(name)))
  const blockedAt = performance.now()
  await scene.until('more than a TTL', async () => {
    await Promise.all([start.ask('check'), lock.ask('check')])
    return performance.now() > blockedAt + 1.2 * shortTtlMs()
  })
  expect(await room.ask('get', { key: scene.name('k') })).toBeNull()
  expect(room.all('cancelled')).toEqual([])
  expect(await scene.process('room/a')).toMatchObject({ epoch: String(start.slot.epoch), away: false })
})
