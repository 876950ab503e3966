import { shortTtl, shortTtlMs } from '../../harness/short-timings.js'
import { each, eventually, pairs, timed } from '../declare.js'
import { heldUntil } from '../driver.js'
import { twoRuns } from './two-runs.js'

/** A role with one slot, its holder behind a link, and a standby. */
async function holderAndStandby({ scene, sdk, other }, role = {}, env = {}) {
  await scene.setRole('register', { slots: 1, ...role })
  const link = await scene.link()
  const standby = await scene.join(other, 'register/b')
  const holder = await scene.run(sdk, 'register/a', { env: { ...link.env, ...env } })
  await standby.ask('run')
  await scene.reaches('register/b', 'standby')
  return { link, holder, standby, start: await holder.next('start') }
}

const slotLost = { code: 'E_SLOT_LOST' }
const lockLost = { code: 'E_LOCK_LOST' }

pairs('a slot moves when its holder has stopped, and again when the next one leaves', async (given) => {
  const { scene, expect } = given
  const { holder, standby, start } = await holderAndStandby(given)
  const { epoch } = start.slot
  expect(start.slot).toMatchObject({ number: 0, of: 1 })
  for (const wrong of [epoch - 1, epoch + 1])
    await expect(start.ask('check', { epoch: wrong })).rejects.toMatchObject(slotLost)
  await start.ask('check', { epoch })

  holder.block('stop')
  await scene.setStopped('register/a', true)
  const stop = await holder.next('stop')
  await standby.ask('put', { key: scene.name('k'), value: 'a round trip' })
  expect(standby.callbacks).toEqual([])
  await stop.end()
  const second = await standby.next('start')
  expect(second.slot.epoch).toBeGreaterThan(epoch)
  await expect(start.ask('check')).rejects.toMatchObject(slotLost)

  await scene.setStopped('register/a', false)
  await standby.kill('SIGTERM')
  expect((await holder.next('start')).slot.epoch).toBeGreaterThan(second.slot.epoch)
  expect(standby.callbacks).toEqual(['start', 'drain', 'stop'])
})

timed.pairs('the slot of a killed holder moves after its TTL', async (given) => {
  const { holder, standby, start } = await holderAndStandby(given, {}, shortTtl())
  const killedAt = performance.now()
  await holder.kill()
  const next = await standby.next('start')
  given.expect(next.slot.epoch).toBeGreaterThan(start.slot.epoch)
  given.expect(next.at - killedAt).toBeGreaterThan(shortTtlMs() / 2)
})

timed.pairs('a paused holder fails its first check after the pause', async (given) => {
  const { scene, expect } = given
  const { holder, standby, start } = await holderAndStandby(given, {}, shortTtl())
  holder.signal('SIGSTOP')
  const next = await standby.next('start')
  const check = start.ask('check')
  holder.signal('SIGCONT')
  await expect(check).rejects.toMatchObject(slotLost)
  expect((await start.cancelled()).error).toMatchObject(slotLost)
  await scene.reaches('register/a', 'standby')
  expect(holder.callbacks).toEqual(['start', 'stop'])
  await next.ask('check')
})

timed.pairs('a holder that is cut off stops before the next one starts', async (given) => {
  const { scene, expect } = given
  // The slot ends a tenth of the TTL earlier than the stop needs. A short TTL would leave no room for a busy machine.
  const { link, holder, standby, start } = await holderAndStandby(given, { stop: '1s' }, { KEEPER_TTL_MS: '15000' })
  const held = heldUntil(start)
  link.cut()
  const [next, stop, { at, error }] = await Promise.all([standby.next('start'), holder.next('stop'), held])
  expect(error).toMatchObject(slotLost)
  expect(next.at - at, 'the slot ends early enough for the whole stop').toBeGreaterThan(1_000)
  expect(stop.at).toBeLessThan(next.at)
  link.heal()
  await scene.reaches('register/a', 'standby')
  expect(holder.callbacks).toEqual(['start', 'stop'])
})

timed.each('a stop of a holder that is cut off is cancelled, long before its time limit', async (given) => {
  const { link, holder } = await holderAndStandby(given, { stop: '10m' }, shortTtl())
  holder.block('stop')
  link.cut()
  const stop = await holder.next('stop')
  given.expect((await stop.cancelled()).error).toMatchObject(slotLost)
})

timed.each('a holder keeps its slot and its lock across a lost stream', async (given) => {
  const { scene, expect } = given
  const { link, holder, standby, start } = await holderAndStandby(given, {}, shortTtl())
  holder.block('lock').ask('lock', { name: scene.name('lock') })
  const lock = await holder.next('lock')
  const resetAt = performance.now()
  link.reset()
  await scene.until('more than a TTL', async () => {
    await Promise.all([start.ask('check'), lock.ask('check')])
    return performance.now() > resetAt + 1.1 * shortTtlMs()
  })
  expect([holder.callbacks, standby.callbacks]).toEqual([['start', 'lock'], []])
})

timed.each('with whenCutOff: keep, a holder keeps its epoch until another has the slot', async (given) => {
  const { scene, expect } = given
  const { link, holder, standby, start } = await holderAndStandby(given, { whenCutOff: 'keep' }, shortTtl())
  await scene.setStopped('register/b', true)
  link.cut()
  await expect.poll(() => scene.process('register/a'), eventually).toBeUndefined()
  await start.ask('check')
  link.heal()
  expect(await scene.reaches('register/a', 'active')).toMatchObject({ epoch: String(start.slot.epoch) })

  await scene.setStopped('register/b', false)
  link.cut()
  const { slot } = await standby.next('start')
  await start.ask('check')
  expect(holder.callbacks).toEqual(['start'])
  await expect(start.ask('check', { epoch: slot.epoch })).rejects.toMatchObject(slotLost)
  await holder.next('stop')
})

timed.each('a slot stays with a stop that is late', async (given) => {
  const { scene, expect } = given
  const { holder, standby } = await holderAndStandby(given, { stop: '500ms' }, shortTtl())
  holder.block('stop')
  await scene.setStopped('register/a', true, true)
  const stop = await holder.next('stop')
  const late = await stop.cancelled()
  expect(late.error).toMatchObject({ code: 'E_TIMEOUT' })
  expect((await standby.next('start')).at - late.at, 'for one more TTL').toBeGreaterThan(shortTtlMs() / 2)
})

each('a start that fails gives its slot back', async ({ scene, sdk, expect }) => {
  await scene.setRole('register', { slots: 1 })
  const first = await scene.join(sdk, 'register/a')
  await first.block('start').ask('run', { needsSlot: true })
  const start = await first.next('start')
  const second = await scene.run(sdk, 'register/b', { state: 'standby' })
  await start.end({ error: 'no database' })
  expect((await second.next('start')).slot.epoch).toBeGreaterThan(start.slot.epoch)
  await expect(start.ask('check')).rejects.toMatchObject(slotLost)
})

timed.each('a fenced holder stops without a drain, before its namesake starts', async ({ scene, sdk, expect }) => {
  await scene.setRole('register', { slots: 1 })
  const older = await scene.run(sdk, 'register/a', { env: shortTtl() })
  const held = heldUntil(await older.next('start'))
  const newer = await scene.run(sdk, 'register/a')
  const { at, error } = await held
  expect(error).toMatchObject(slotLost)
  expect(at).toBeLessThan((await newer.next('start')).at)
  expect(older.callbacks).toEqual(['start', 'stop'])
})

pairs('another number of slots restarts every holder', async (given) => {
  const { scene, expect } = given
  const { holder, standby, start } = await holderAndStandby(given)
  await scene.setRole('register', { slots: 2 })
  const starts = await Promise.all([holder.next('start'), standby.next('start')])
  expect(holder.callbacks).toEqual(['start', 'drain', 'stop', 'start'])
  expect(starts.map(({ slot }) => `${slot.number} of ${slot.of}`).sort()).toEqual(['0 of 2', '1 of 2'])
  for (const { slot } of starts) expect(slot.epoch).toBeGreaterThan(start.slot.epoch)
})

each('a process never runs alone in a role that had slots, or if it needs one', async ({ scene, sdk, expect }) => {
  await scene.setRole('register', { slots: 1 })
  const paths = ['register/a', 'room/needs', 'room/free']
  const [reaching, env] = await twoRuns(scene)
  await Promise.all(paths.map(async (path) => (await scene.run(sdk, path, { env: reaching })).kill('SIGTERM')))
  const [register, needs, free] = await Promise.all(paths.map((path) => scene.join(sdk, path, env)))
  await register.ask('run')
  await needs.ask('run', { needsSlot: true })
  await free.ask('run')
  await free.next('start')
  await Promise.all([register.ask('leave'), needs.ask('leave')])
  expect([register.callbacks, needs.callbacks]).toEqual([[], []])
})

/** A lock, its holder behind a link, and a process that waits for it. */
async function lockAndWaiter({ scene, sdk, other }, env = {}) {
  const link = await scene.link()
  const name = scene.name('lock')
  const [holder, waiter] = await Promise.all([
    scene.join(sdk, 'job/a', { ...link.env, ...env }),
    scene.join(other, 'job/b'),
  ])
  const released = holder.block('lock').ask('lock', { name })
  const lock = await holder.next('lock')
  const waiting = waiter.block('lock').ask('lock', { name })
  return { link, name, holder, waiter, lock, released, waiting }
}

pairs('a lock moves when it is released, also between callers of one process', async (given) => {
  const { expect } = given
  const { name, holder, waiter, lock, released } = await lockAndWaiter(given)
  await waiter.ask('get', { key: name })
  await lock.ask('check')
  expect(waiter.callbacks).toEqual([])
  await lock.end()
  await released
  await expect(lock.ask('check')).rejects.toMatchObject(lockLost)
  const second = await waiter.next('lock')
  waiter.ask('lock', { name })
  await waiter.ask('put', { key: name, value: 'a round trip' })
  expect(waiter.callbacks).toEqual(['lock'])
  await second.end()
  const third = await waiter.next('lock')
  waiter.ask('leave')
  await third.cancelled()
  await third.end()
  holder.ask('lock', { name })
  const epochs = [lock, second, third, await holder.next('lock')].map(({ epoch }) => epoch)
  expect(epochs).toEqual([...new Set(epochs)].sort((a, b) => a - b))
})

each('a wait for a lock that is cancelled leaves it free', async (given) => {
  const { name, holder, waiter, lock, waiting } = await lockAndWaiter(given)
  await waiter.ask('get', { key: name })
  await waiting.abort()
  await given.expect(waiting).rejects.toThrow()
  await lock.end()
  holder.ask('lock', { name })
  await holder.next('lock')
  given.expect(waiter.callbacks).toEqual([])
})

for (const fault of ['paused', 'cut off'])
  timed.each(`a holder that is ${fault} loses its lock before the next one has it`, async (given) => {
    const { expect } = given
    const { link, holder, waiter, lock } = await lockAndWaiter(given, shortTtl())
    const held = heldUntil(lock)
    if (fault === 'paused') holder.signal('SIGSTOP')
    else link.cut()
    const next = await waiter.next('lock')
    const check = lock.ask('check')
    holder.signal('SIGCONT')
    await expect(check).rejects.toMatchObject(lockLost)
    expect(next.at - (await held).at, 'it ends at 90 % of the TTL').toBeGreaterThan(0.09 * shortTtlMs())
    expect((await lock.cancelled()).error).toMatchObject(lockLost)
    expect(next.epoch).toBeGreaterThan(lock.epoch)
  })
