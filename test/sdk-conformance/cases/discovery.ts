import { shortTtl } from '../../harness/short-timings.js'
import { each, eventually, pairs, timed } from '../declare.js'

const keys = [
  '',
  ...['user-', 'caf\u00e9', 'cafe\u0301', '用户', '😀'].flatMap((prefix) =>
    Array.from({ length: 200 }, (_, at) => `${prefix}${at}`),
  ),
]

/** The names that the keepers choose, as for programs without an SDK. */
const chosenByKeepers = async (scene, question) =>
  (await scene.client.call('operations', 'Discover', question)).processes.map(({ name }) => name)

pairs('a list follows the instances of a role', async ({ scene, sdk, other, expect }) => {
  const env = { KEEPER_LABELS: 'zone=bj, track = a=b,', KEEPER_ADDRESSES: 'tcp=10.0.0.7:443' }
  const [gate, room] = await Promise.all([scene.join(sdk, 'gate/g'), scene.join(other, 'room/房间', env)])
  const role = scene.name('room')
  const self = { name: '房间', role, labels: { zone: 'bj', track: 'a=b' }, addresses: { tcp: '10.0.0.7:443' } }
  expect(room.lines[0].self).toMatchObject(self)
  const list = () => gate.ask('list', { role })
  expect(await list()).toMatchObject([{ ...self, state: 'joined' }])
  await room.ask('run')
  await room.ask('shares', { load: 0.52, errors: 0 })
  await expect.poll(list, eventually).toMatchObject([{ ...self, state: 'active', load: 0.5 }])
  expect(await gate.ask('pick', { role, keys: [null] })).toEqual(['房间'])
  await room.kill('SIGTERM')
  await expect.poll(list, eventually).toEqual([])
  await expect(gate.ask('list', { role: 'room' })).rejects.toMatchObject({
    message: expect.stringMatching(/cluster\/role/i),
  })
})

pairs('callers follow the metadata and the weight of a process', async ({ scene, sdk, other, expect }) => {
  const [role, link] = [scene.name('room'), await scene.link()]
  const [gate, room] = await Promise.all([scene.run(sdk, 'room/a'), scene.run(other, 'room/b', { env: link.env })])
  const seen = async () => (await gate.ask('list', { role })).find(({ name }) => name === 'b')
  const shareOf = async (keys) =>
    (await gate.ask('pick', { role, keys })).filter((name) => name === 'b').length / keys.length
  const metadata = { shard: '用户', empty: '' }
  await room.ask('setMetadata', { metadata })
  await room.ask('setWeight', { weight: 900 })
  await expect.poll(seen, eventually).toMatchObject({ metadata, weight: 900 })
  for (const some of [keys, keys.map(() => null)]) expect(Math.abs((await shareOf(some)) - 0.9)).toBeLessThan(0.07)
  for (const key of keys.slice(1, 6))
    expect(await gate.ask('pick', { role, keys: [key] })).toEqual(await chosenByKeepers(scene, { role, key, count: 1 }))

  link.cut()
  link.reset()
  await room.ask('setWeight', { weight: 0 })
  link.heal()
  await expect.poll(seen, eventually).toMatchObject({ metadata, weight: 0 })
  expect(await shareOf([...keys, null, null])).toBe(0)
  await expect(room.ask('setWeight', { weight: 10_001 })).rejects.toMatchObject({ code: 'E_INVALID_ARGUMENT' })
})

each('addresses have the same order at each start', async ({ scene, sdk, expect }) => {
  const names = [...'abcdefghijkl']
  await scene.run(sdk, 'room/a', { env: { KEEPER_ADDRESSES: names.map((name) => `${name}=h:1`).join() } })
  const found = async () => {
    const { processes } = await scene.client.call('operations', 'Discover', { role: scene.name('room'), count: 1 })
    return Object.keys(processes[0]?.addresses ?? {})
  }
  await expect.poll(found, eventually).toEqual(names)
})

each('a process picks as the keepers do, and by the half-away rule', async ({ scene, sdk, expect }) => {
  const role = scene.name('room')
  const names = ['😀', '～', 'café']
  const [gate, ...rooms] = await Promise.all([
    scene.join(sdk, 'gate/g'),
    ...names.map((name, at) => {
      const env = {
        KEEPER_LABELS: `zone=z${at % 2}`,
        KEEPER_ADDRESSES: `tcp=h${at}:1,admin=h${at >> 1}:${at}`,
      }
      return scene.run(sdk, `room/${name}`, { env })
    }),
  ])
  const picked = async () => [...new Set(await gate.ask('pick', { role, keys }))].sort()
  await expect.poll(picked, eventually).toEqual(names.toSorted())
  for (const key of keys.filter((_, at) => at % 100 === 1))
    for (const question of [{ count: 3 }, { count: 2, near: { zone: 'z1' } }, { count: 1, except: { zone: 'z1' } }])
      expect(await gate.ask('pickMany', { role, key, ...question })).toEqual(
        await chosenByKeepers(scene, { role, key, ...question }),
      )

  await rooms[0].kill()
  await expect.poll(picked, eventually).toEqual(['café', '～'])
  await rooms[1].kill()
  await expect.poll(picked, eventually).toEqual(names.toSorted())
})

timed.each(
  'instances that fall silent together stay, as unknown, until they are back',
  async ({ scene, sdk, expect }) => {
    const [role, link] = [scene.name('room'), await scene.link()]
    const env = { ...link.env, ...shortTtl() }
    const [gate] = await Promise.all([
      scene.join(sdk, 'gate/g'),
      ...['a', 'b'].map((name) => scene.run(sdk, `room/${name}`, { env })),
    ])
    const marks = async () => (await gate.ask('list', { role })).map(({ unknown }) => unknown === true)
    expect(await marks()).toEqual([false, false])
    link.cut()
    await expect.poll(marks, eventually).toEqual([true, true])
    expect(new Set(await gate.ask('pick', { role, keys }))).toEqual(new Set(['a', 'b']))
    link.reset()
    link.heal()
    await expect.poll(marks, eventually).toEqual([false, false])
  },
)

timed.pairs(
  'a drain outlasts a lost stream, and begins when callers have the change',
  async ({ scene, sdk, other, expect }) => {
    const [role, link] = [scene.name('room'), await scene.link()]
    const [gate, room] = await Promise.all([scene.join(other, 'gate/g'), scene.run(sdk, 'room/a', { env: link.env })])
    const picked = () => gate.ask('pickMany', { role, count: 1 })
    expect(await picked()).toEqual(['a'])
    link.cut()
    link.reset()
    await expect.poll(() => scene.process('room/a'), eventually).toMatchObject({ away: true })
    const ended = room.block('drain').kill('SIGTERM')
    link.heal()
    link.reset()
    await room.next('drain')
    expect(await gate.ask('list', { role })).toMatchObject([{ state: 'draining' }])
    expect(await picked()).toEqual([])
    await Promise.all([room.kill(), ended])
  },
)

pairs('both pick the same instances and slots', async ({ scene, sdk, other, expect }) => {
  await scene.setRole('register', { slots: 3 })
  const both = await Promise.all([scene.run(sdk, 'room/😀'), scene.run(other, 'room/～')])
  const registers = await Promise.all([scene.run(sdk, 'register/a'), scene.run(other, 'register/b')])
  const holders = [null, null, null]
  for (const [at, register] of registers.entries()) holders[(await register.next('start')).slot.number] = 'ab'[at]
  const answers = []
  for (const driver of both) {
    const ask = (op, role) => driver.ask(op, { role: scene.name(role), keys })
    await expect.poll(async () => new Set(await ask('pick', 'room')).size, eventually).toBe(2)
    const slots = await ask('slotOf', 'register')
    expect(new Set(slots).size).toBe(3)
    await expect.poll(() => ask('pick', 'register'), eventually).toEqual(slots.map((slot) => holders[slot]))
    answers.push({ slots, picks: await ask('pick', 'room') })
  }
  expect(answers[0]).toEqual(answers[1])
})

each(
  'a list catches up after a lost stream, and outlasts a restart without keepers',
  async ({ scene, sdk, expect }) => {
    const link = await scene.link()
    const role = scene.name('room')
    const [gate, a] = await Promise.all([scene.join(sdk, 'gate/g', link.env), scene.run(sdk, 'room/a')])
    const names = async (driver) => (await driver.ask('list', { role })).map(({ name }) => name)
    expect(await names(gate)).toEqual(['a'])
    link.cut()
    link.reset()
    await Promise.all([a.kill('SIGTERM'), scene.run(sdk, 'room/b')])
    expect(await names(gate)).toEqual(['a'])
    link.heal()
    await expect.poll(() => names(gate), eventually).toEqual(['b'])
    await gate.kill('SIGTERM')
    link.cut()
    const again = await scene.join(sdk, 'gate/g', { ...link.env, KEEPER_JOIN_TIMEOUT_MS: '1000' })
    expect(await again.ask('pick', { role, keys: ['user'] })).toEqual(['b'])
  },
)

pairs('a named strategy chooses for others', async ({ scene, sdk, other, expect }) => {
  const [asker, server] = await Promise.all([
    scene.run(sdk, 'room/a', { env: { KEEPER_LABELS: 'carrier=unicom' } }),
    scene.run(other, 'room/b', { env: { KEEPER_LABELS: 'carrier=移动' } }),
  ])
  const question = { role: scene.name('room'), strategy: scene.cluster, count: 2 }
  const choose = (key) => asker.ask('pickMany', { ...question, key })
  await expect(choose('unicom')).rejects.toMatchObject({ code: 'E_NOT_FOUND' })
  await server.ask('strategy', { name: question.strategy })
  await expect.poll(() => choose('移动'), eventually).toEqual(['b'])
  for (const key of ['panic', 'stranger'])
    await expect(choose(key)).rejects.toMatchObject({ code: 'E_STRATEGY', message: expect.stringContaining(key) })
  expect(await choose('nobody')).toEqual([])
  expect(await chosenByKeepers(scene, { ...question, key: 'unicom' })).toEqual(['a'])
})
