import { shortTtl } from '../../harness/short-timings.js'
import { each, eventually, pairs, timed } from '../declare.js'

const serving = async (scene, sdk, env = {}) =>
  (await scene.run(sdk, 'room/a', { env, serves: ['work'] })).block('command')

pairs(
  'a command reaches a role, an instance or labels, and brings each answer',
  async ({ scene, sdk, other, expect }) => {
    const [center, a, b] = await Promise.all([
      scene.join(sdk, 'center/c'),
      serving(scene, other),
      scene.run(other, 'room/b', { env: { KEEPER_LABELS: 'zone=sh' }, serves: ['work'] }),
    ])
    const args = { user: '用户 😀', list: [1, 2.5, null] }
    const sent = center.ask('send', { to: scene.name('room'), name: 'work', args })
    const [first, second] = await Promise.all([a.next('command'), b.next('command')])
    expect([first.args, second.args]).toEqual([args, args])
    await first.end({ result: { moved: 7 } })
    expect((await sent).sort((x, y) => x.instance.localeCompare(y.instance))).toMatchObject([
      { instance: 'a', state: 'done', result: { moved: 7 } },
      { instance: 'b', state: 'done' },
    ])
    const send = (to, name = 'work') => center.ask('send', { to, name })
    for (const to of [scene.name('room/b'), { cluster: scene.cluster, zone: 'sh' }])
      expect(await send(to)).toMatchObject([{ instance: 'b', state: 'done' }])
    expect(await send(scene.name('nobody'))).toEqual([])
    expect(await send(scene.name('room/b'), 'play')).toMatchObject([
      { state: 'refused', reason: expect.stringContaining('work') },
    ])
  },
)

pairs(
  'a handler that fails runs again under the same id, and one that succeeded does not',
  async ({ scene, sdk, other, expect }) => {
    const [center, room] = await Promise.all([scene.join(sdk, 'center/c'), serving(scene, other)])
    const send = (name = 'work') => center.ask('send', { to: scene.name('room'), name, command: scene.cluster })
    const attempt = async (how) => {
      const sent = send()
      await (await room.next('command')).end(how)
      return (await sent)[0]
    }
    expect(await attempt({ error: 'disk full' })).toMatchObject({ state: 'failed', reason: 'disk full' })
    expect(await attempt({ panic: 'no such user' })).toMatchObject({
      state: 'failed',
      reason: expect.stringContaining('no such user'),
    })
    expect(await attempt({ result: 3 })).toMatchObject({ state: 'done', result: 3 })
    expect(await send()).toMatchObject([{ state: 'done', result: 3 }])
    await expect(send('play')).rejects.toMatchObject({ code: 'E_CONFLICT' })
    expect(room.all('command')).toHaveLength(3)
  },
)

each('keepers know the commands of a process, and check their schemas', async ({ scene, sdk, expect }) => {
  const room = await scene.run(sdk, 'room/a')
  await room.ask('serve', {
    name: 'kick',
    description: 'Ends a session',
    schema: { type: 'object', required: ['user'] },
  })
  const served = async () => (await scene.client.call('operations', 'Commands', { target: scene.name('room') })).served
  await expect.poll(served, eventually).toMatchObject([{ name: 'kick', description: 'Ends a session' }])
  expect(await scene.command('room', 'kick', { argsJson: '{}' }).answer).toMatchObject({ state: 'refused' })
  expect(await scene.command('room', 'kick', { argsJson: '{"user":1}' }).answer).toMatchObject({ state: 'done' })
  expect(room.all('command')).toHaveLength(1)
})

each('a command waits until the process takes part in its role', async ({ scene, sdk, expect }) => {
  const room = await scene.join(sdk, 'room/a')
  const { id, answer } = scene.command('room', 'work')
  const commands = async () => (await scene.client.call('operations', 'Commands', { limit: 1_000 })).commands
  await expect.poll(commands, eventually).toContainEqual(expect.objectContaining({ id }))
  await room.ask('put', { key: scene.name('k'), value: 'a round trip' })
  await room.ask('serve', { name: 'work' })
  await room.ask('run')
  expect(await answer).toMatchObject({ state: 'done' })
})

each('a command runs once when its stream breaks, and when its answer is lost', async ({ scene, sdk, expect }) => {
  const link = await scene.link()
  const room = await serving(scene, sdk, link.env)
  const { answer } = scene.command('room', 'work')
  const command = await room.next('command')
  link.reset()
  await room.ask('put', { key: scene.name('k'), value: 'on the next stream' })
  link.cut()
  await command.end({ result: 'once' })
  await room.ask('status')
  link.reset()
  link.heal()
  expect(await answer).toMatchObject({ state: 'done', resultJson: '"once"' })
  expect(room.all('command')).toHaveLength(1)
})

each('a sender whose stream breaks repeats its call, and the command runs once', async ({ scene, sdk, expect }) => {
  const link = await scene.link()
  const [center, room] = await Promise.all([scene.join(sdk, 'center/c', link.env), serving(scene, sdk)])
  link.loseAnswers()
  const sent = center.ask('send', { to: scene.name('room'), name: 'work' })
  // A failed command would run again, if the repeat counted as a new call.
  await (await room.next('command')).end({ error: 'disk full' })
  link.reset()
  link.heal()
  expect(await sent).toMatchObject([{ instance: 'a', state: 'failed', reason: 'disk full' }])
  expect(room.all('command')).toHaveLength(1)
})

each('a command that no keeper accepts in time fails, and never runs', async ({ scene, sdk, expect }) => {
  const link = await scene.link()
  const [center, room] = await Promise.all([scene.join(sdk, 'center/c', link.env), serving(scene, sdk)])
  link.cut()
  link.reset()
  await expect.poll(() => center.ask('status'), eventually).toBe('away')
  const send = (args, timeoutMs) => center.ask('send', { to: scene.name('room'), name: 'work', args, timeoutMs })
  await expect(send('late', 300)).rejects.toMatchObject({ code: 'E_TIMEOUT' })
  const aborted = send('aborted')
  await aborted.abort()
  await expect(aborted).rejects.toThrow()
  room.blocking.clear()
  link.heal()
  await send('in time')
  expect(room.all('command')).toMatchObject([{ args: 'in time' }])
})

timed.each('progress is shown, and lets a command outlast its timeout', async ({ scene, sdk, expect }) => {
  const [center, room] = await Promise.all([scene.join(sdk, 'center/c'), serving(scene, sdk)])
  const sent = center.ask('send', { to: scene.name('room'), name: 'work', command: scene.cluster, timeoutMs: 2_000 })
  const command = await room.next('command')
  const { seen } = scene.command('room', 'work', { id: scene.cluster })
  let share = 0.25
  await scene.until('more time than the timeout, and progress', async () => {
    share += 0.001
    await command.ask('progress', { share, text: 'moving' })
    return performance.now() > command.at + 3_500 && seen.some(({ reason }) => reason === 'moving')
  })
  expect(seen.at(-1).progress).toBeGreaterThan(250)
  await command.end()
  expect(await sent).toMatchObject([{ state: 'done' }])
})

timed.each('a late command is cancelled, and the next attempt gets its answer', async ({ scene, sdk, expect }) => {
  const room = await serving(scene, sdk)
  const { id, answer } = scene.command('room', 'work', { timeoutMs: 500 })
  const command = await room.next('command')
  expect((await command.cancelled()).error).toMatchObject({ code: 'E_TIMEOUT' })
  expect(await answer).toMatchObject({ state: 'unknown' })
  await command.end({ result: 'late' })
  expect(await scene.command('room', 'work', { id }).answer).toMatchObject({ state: 'done', resultJson: '"late"' })
  expect(room.all('command')).toHaveLength(1)
})

each('an operator cancels a command', async ({ scene, sdk, expect }) => {
  const room = await serving(scene, sdk)
  const { id, answer } = scene.command('room', 'work')
  const command = await room.next('command')
  await scene.client.call('operations', 'Cancel', { id })
  await command.cancelled()
  await command.end({ error: 'it was cut short' })
  expect(await answer).toMatchObject({ state: 'failed', reason: 'it was cut short' })
})

each('arguments and results have a limit', async ({ scene, sdk, expect }) => {
  const room = await serving(scene, sdk)
  const large = 'x'.repeat(70_000)
  const send = (args) => room.ask('send', { to: scene.name('room'), name: 'work', args, command: scene.cluster })
  for (const args of [large, large.repeat(70)]) await expect(send(args)).rejects.toMatchObject({ code: 'E_TOO_LARGE' })
  const sent = send()
  await (await room.next('command')).end({ result: large })
  const answers = [{ state: 'failed', reason: expect.stringMatching(/^done, but/) }]
  expect(await sent).toMatchObject(answers)
  expect(await send()).toMatchObject(answers)
  expect(room.all('command')).toHaveLength(1)
})

each('an event comes again with its id until its handler succeeds', async ({ scene, sdk, expect }) => {
  const role = scene.name('room')
  const center = await scene.handle(sdk, 'center/c', { kind: 'instance.active', role })
  await scene.run(sdk, 'room/a')
  const first = await center.next('event')
  expect(first.event).toMatchObject({ kind: 'instance.active', role, instance: 'a', id: expect.any(String) })
  await first.end({ panic: 'no such table' })
  const troubles = async () =>
    (await scene.client.call('operations', 'Automation', {})).troubles.filter(
      ({ role }) => role === scene.name('center'),
    )
  await expect.poll(troubles, eventually).toMatchObject([{ reason: expect.stringContaining('no such table') }])
  const second = await center.next('event')
  expect(second.event.id).toBe(first.event.id)
  await second.end()
  await expect.poll(troubles, eventually).toEqual([])
})

each('a handler runs once when its stream breaks', async ({ scene, sdk, expect }) => {
  const link = await scene.link()
  const center = await scene.handle(sdk, 'center/c', { kind: 'instance.active', role: scene.name('room') }, link.env)
  await scene.run(sdk, 'room/a')
  const first = await center.next('event')
  link.reset()
  await scene.run(sdk, 'room/b')
  expect((await center.next('event')).event).toMatchObject({ instance: 'b' })
  await first.end()
  expect(center.all('event')).toHaveLength(2)
})

timed.pairs(
  'a handler whose event went to another process sends no commands',
  async ({ scene, sdk, other, expect }) => {
    const which = { kind: 'instance.active', role: scene.name('room') }
    const older = await scene.handle(sdk, 'center/c1', which, shortTtl())
    const room = await scene.run(sdk, 'room/a', { serves: ['work'] })
    const stale = await older.next('event')
    const command = (args) => ({ to: which.role, name: 'work', args })
    expect(await stale.ask('send', command('while it has the event'))).toMatchObject([{ state: 'done' }])
    older.signal('SIGSTOP')
    const newer = await scene.handle(other, 'center/c2', which)
    const fresh = await newer.next('event')
    expect(fresh.event.id).toBe(stale.event.id)
    older.signal('SIGCONT')
    await expect(stale.ask('send', command('stale'))).rejects.toMatchObject({ code: 'E_FENCED' })
    await fresh.ask('send', command('by the newer one'))
    await older.ask('send', command('outside the handler'))
    await stale.end()
    // The driver answers before the handler has returned. Until then the command is refused, and does not run.
    await expect.poll(() => stale.ask('send', command('after the handler')), eventually).toBeDefined()
    expect(room.all('command').map(({ args }) => args)).toEqual([
      'while it has the event',
      'by the newer one',
      'outside the handler',
      'after the handler',
    ])
  },
)
