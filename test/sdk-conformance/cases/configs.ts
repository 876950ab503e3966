import { randomBytes } from 'node:crypto'
import { readFile, stat, writeFile } from 'node:fs/promises'
import { each, eventually, timed } from '../declare.js'
import { twoRuns } from './two-runs.js'
import { stateFiles, watching } from './watching.js'

each('a process gets the first value and each update, and acks after its callback', async ({ scene, sdk, expect }) => {
  const first = { n: 1, text: 'café 用户 😀' }
  const { room, revision, read } = await watching(scene, sdk, { room: first })
  expect(await read()).toEqual({ value: first, revision, from: 'live', removed: false, secret: false })
  room.block('update')
  const second = await scene.publish({ room: { n: 2 } })
  const update = await room.next('update')
  expect(update).toMatchObject({ value: { n: 2 }, previous: first })
  expect(await read()).toMatchObject({ value: { n: 2 }, revision: second })
  await scene.ledger('room', 'not yet', second)
  await update.end()
  expect(await scene.ledger('room', 'applied', second)).toMatchObject({ revision: String(second), current: true })
})

each('a callback runs once at a time, and then gets the newest value', async ({ scene, sdk, expect }) => {
  const { room, read } = await watching(scene, sdk, { room: { n: 1 } })
  room.block('update')
  await scene.publish({ room: { n: 2 } })
  const slow = await room.next('update')
  await scene.publish({ room: { n: 3 } })
  const newest = await scene.publish({ room: { n: 4 } })
  await expect.poll(() => read(), eventually).toMatchObject({ value: { n: 4 } })
  await slow.cancelled()
  expect(room.callbacks).toEqual(['update'])
  room.blocking.clear()
  await slow.end({ error: 'it was overtaken' })
  expect(await room.next('update')).toMatchObject({ value: { n: 4 }, previous: { n: 1 } })
  await scene.ledger('room', 'applied', newest)
})

each('previous is the last value whose callback completed', async ({ scene, sdk, expect }) => {
  const { room } = await watching(scene, sdk, { room: { n: 1 } })
  room.block('update')
  const call = async (n, previous) => {
    const revision = await scene.publish({ room: { n } })
    const update = await room.next('update')
    expect(update).toMatchObject({ value: { n }, previous: { n: previous } })
    return { revision, update }
  }
  const failed = await call(2, 1)
  await failed.update.end({ error: 'no such port' })
  await scene.ledger('room', 'failed', failed.revision)
  // The way back is a call too, because the failed call may have done a part of its work.
  await (await call(1, 1)).update.end()
  const overtaken = await call(3, 1)
  const newest = await scene.publish({ room: { n: 4 } })
  await overtaken.update.cancelled()
  await overtaken.update.end()
  const last = await room.next('update')
  expect(last, 'an overtaken call that completes counts').toMatchObject({ value: { n: 4 }, previous: { n: 3 } })
  await last.end()
  await scene.ledger('room', 'applied', newest)
})

each('a value whose callback was overtaken is not a good one', async ({ scene, sdk, expect }) => {
  const [reaching, noKeeper] = await twoRuns(scene)
  const { room } = await watching(scene, sdk, { room: { n: 1 } }, reaching)
  room.block('update')
  await scene.publish({ room: { n: 2 } })
  const overtaken = await room.next('update')
  const revision = await scene.publish({ room: { n: 3 } })
  await overtaken.cancelled()
  await overtaken.end({ error: 'it was overtaken' })
  await (await room.next('update')).end({ error: 'no such port' })
  await scene.ledger('room', 'failed', revision)
  await room.kill('SIGTERM')
  const again = await scene.join(sdk, 'room/a', noKeeper)
  expect(await again.ask('watch', { name: scene.name('room') })).toMatchObject({ value: { n: 1 }, from: 'last-good' })
})

each('a change set is swapped whole, or rejected whole', async ({ scene, sdk, expect }) => {
  const { room, read } = await watching(scene, sdk, { common: { n: 1 }, room: { n: 1 } })
  const both = (common, own) => ({ [scene.name('common')]: { n: common }, [scene.name('room')]: { n: own } })
  const good = await scene.publish({ common: { n: 2 }, room: { n: 2 } })
  for (const _ of ['common', 'room']) expect((await room.next('update')).all).toEqual(both(2, 2))
  const bad = await scene.publish({ common: { n: 3 }, room: { n: 3, refuse: 'too many' } })
  for (const name of ['common', 'room']) {
    expect(await scene.ledger(name, 'rejected', bad)).toMatchObject({ revision: String(good) })
    expect(await read(name)).toMatchObject({ value: { n: 2 }, revision: good })
  }
  // The keeper sends only the mended config. The other one was withheld.
  const mended = await scene.publish({ room: { n: 4 } })
  for (const _ of ['common', 'room']) expect((await room.next('update')).all).toEqual(both(3, 4))
  await scene.ledger('room', 'applied', mended)
  await scene.ledger('common', 'applied', bad)
})

each('a rejection names the old value and the reason, also on the next stream', async ({ scene, sdk, expect }) => {
  const link = await scene.link()
  const { room, revision, read } = await watching(scene, sdk, { room: { n: 1 } }, link.env)
  const refused = await scene.publish({ room: { n: 2, refuse: 'not enough memory' } })
  const row = { revision: String(revision), reason: `${scene.name('room')}: not enough memory`, current: false }
  expect(await scene.ledger('room', 'rejected', refused)).toMatchObject(row)
  link.reset()
  await room.ask('get', { key: 'on the next stream' })
  expect(await scene.ledger('room', 'rejected', refused)).toMatchObject(row)
  const misfit = await scene.publish({ room: { n: 'many' } })
  expect((await scene.ledger('room', 'rejected', misfit)).reason).toMatch(/^c\w+\/room: .*\bn\b/)
  expect(await read()).toMatchObject({ value: { n: 1 }, revision })
  expect(room.callbacks).toEqual([])
})

each('a rejection ends if its value is undone while the process is away', async ({ scene, sdk, expect }) => {
  const link = await scene.link()
  const { room, read } = await watching(scene, sdk, { room: { n: 1 } }, link.env)
  await scene.ledger('room', 'rejected', await scene.publish({ room: { n: 2, refuse: 'not enough memory' } }))
  link.cut()
  link.reset()
  await expect.poll(() => room.ask('status'), eventually).toBe('away')
  const undone = await scene.publish({ room: { n: 1 } })
  link.heal()
  await scene.ledger('room', 'applied', undone)
  expect(await read()).toMatchObject({ value: { n: 1 } })
})

each('a callback that fails or panics keeps the value, which is not a good one', async ({ scene, sdk, expect }) => {
  const [reaching, noKeeper] = await twoRuns(scene)
  const { room, read } = await watching(scene, sdk, { room: { n: 1 } }, reaching)
  room.block('update')
  for (const [n, how] of [
    [2, { error: 'no such port' }],
    [3, { panic: 'no such port' }],
  ]) {
    const revision = await scene.publish({ room: { n } })
    await (await room.next('update')).end(how)
    const row = await scene.ledger('room', 'failed', revision)
    expect(row).toMatchObject({ revision: String(revision), reason: expect.stringContaining('no such port') })
    expect(await read()).toMatchObject({ value: { n } })
  }
  await room.kill('SIGTERM')
  const again = await scene.join(sdk, 'room/a', noKeeper)
  expect(await again.ask('watch', { name: scene.name('room') })).toMatchObject({ value: { n: 1 }, from: 'last-good' })
})

each('a large value arrives whole, and so does a small change of it', async ({ scene, sdk, expect }) => {
  const text = randomBytes(400_000).toString('hex')
  const { room, read } = await watching(scene, sdk, { room: { n: 1, text } })
  expect((await read()).value.text === text).toBe(true)
  const changed = `${text.slice(0, 500_000)}用户${text.slice(500_010)}`
  const revision = await scene.publish({ room: { n: 2, text: changed } })
  expect((await room.next('update')).value.text === changed).toBe(true)
  await scene.ledger('room', 'applied', revision)
})

each('a removed config keeps its value until it returns', async ({ scene, sdk, expect }) => {
  const { read } = await watching(scene, sdk, { common: { n: 0 }, room: { n: 1 } })
  await scene.publish({ room: undefined })
  await expect.poll(() => read(), eventually).toMatchObject({ value: { n: 1 }, removed: true })
  await scene.publish({ room: { n: 2 } })
  await expect.poll(() => read(), eventually).toMatchObject({ value: { n: 2 }, removed: false })
})

timed.each('a config without a first value fails with the cause', async ({ scene, sdk, expect }) => {
  await scene.publish({ gate: { n: 1 }, common: { refuse: 'never good' } })
  const room = await scene.join(sdk, 'room/a')
  const watch = (name, timeoutMs) => room.ask('watch', { name: scene.name(name), timeoutMs })
  await expect(watch('gate')).rejects.toMatchObject({ code: 'E_NOT_IN_AUDIENCE' })
  await expect(watch('common')).rejects.toMatchObject({
    code: 'E_REJECTED',
    message: expect.stringContaining('never good'),
  })
  await expect(watch('room', 2_000)).rejects.toMatchObject({ code: 'E_NOT_FOUND' })
  const waiting = watch('room', eventually.timeout)
  await scene.publish({ room: { n: 7 } })
  expect(await waiting).toMatchObject({ value: { n: 7 } })
})

each('a process starts from its last good value, and catches up', async ({ scene, sdk, expect }) => {
  const link = await scene.link()
  const { room, revision } = await watching(scene, sdk, { room: { n: 1 } }, link.env)
  await room.kill('SIGTERM')
  link.cut()
  const newer = await scene.publish({ room: { n: 2 } })
  const again = await scene.join(sdk, 'room/a', { ...link.env, KEEPER_JOIN_TIMEOUT_MS: '300' })
  const name = scene.name('room')
  expect(await again.ask('watch', { name })).toMatchObject({ value: { n: 1 }, revision, from: 'last-good' })
  expect(await again.ask('status')).toBe('away')
  await again.ask('run')
  await again.next('start')
  link.heal()
  expect(await again.next('update')).toMatchObject({ value: { n: 2 }, previous: { n: 1 } })
  await scene.ledger('room', 'applied', newer)
  await scene.reaches('room/a', 'active')
  expect(again.callbacks, 'it does not start again').toEqual(['start', 'update'])
})

each(
  'a process that rejects the live value at its start runs with the last good one',
  async ({ scene, sdk, expect }) => {
    const { room, revision } = await watching(scene, sdk, { room: { n: 1 } })
    await room.kill('SIGTERM')
    const refused = await scene.publish({ room: { refuse: 'too many' } })
    const again = await scene.join(sdk, 'room/a')
    expect(await again.ask('watch', { name: scene.name('room') })).toMatchObject({ value: { n: 1 }, from: 'last-good' })
    expect(await scene.ledger('room', 'rejected', refused)).toMatchObject({ revision: String(revision) })
  },
)

each('a damaged last-good file is ignored', async ({ scene, sdk, expect }) => {
  const [reaching, noKeeper] = await twoRuns(scene)
  const { room } = await watching(scene, sdk, { room: { n: 1, text: 'x'.repeat(2_000) } }, reaching)
  await room.kill('SIGTERM')
  const [file] = (await stateFiles(scene)).sort()
  const bytes = await readFile(file)
  bytes[bytes.length >> 1] ^= 1
  await writeFile(file, bytes)
  await expect(scene.join(sdk, 'room/a', noKeeper)).rejects.toMatchObject({ code: 'E_CONNECTION' })
})

each('its own log has no short secret that is a part of a longer string', async ({ scene, sdk, expect }) => {
  await scene.client.call('secrets', 'Put', { name: scene.name('pin'), value: Buffer.from('q7!x') })
  const { room } = await watching(scene, sdk, { room: { n: 1 } })
  room.block('update')
  await scene.publish({ room: { text: `redis://u:\${secret:${scene.name('pin')}}@host` } })
  await (await room.next('update')).end({ error: 'the pin q7!x is wrong' })
  const logged = () => scene.transcript.filter((line) => line.includes(`${room.name} ! `)).join()
  await expect.poll(logged, eventually).toContain('the pin *** is wrong')
  expect(logged()).not.toContain('q7!x')
})

for (const hasKey of [true, false])
  each(
    `a secret arrives, and is ${hasKey ? 'sealed with' : 'not kept without'} a key`,
    async ({ scene, sdk, expect }) => {
      const put = (value) => scene.client.call('secrets', 'Put', { name: scene.name('pw'), value: Buffer.from(value) })
      await put('hunter2-hunter2')
      const env = hasKey ? { KEEPER_LAST_GOOD_KEY: randomBytes(32).toString('base64') } : {}
      const configs = { common: { n: 1 }, room: { text: `\${secret:${scene.name('pw')}}` } }
      const [reaching, noKeeper] = await twoRuns(scene)
      const { room, read } = await watching(scene, sdk, configs, { ...env, ...reaching })
      expect(await read()).toMatchObject({ value: { text: 'hunter2-hunter2' }, secret: true })
      const secret = 'swordfish'.repeat(4)
      await put(secret)
      expect(await room.next('update')).toMatchObject({ value: { text: secret } })
      await room.kill('SIGTERM')

      const files = await stateFiles(scene)
      expect(files).not.toEqual([])
      const inBase64 = [0, 1, 2].map((at) => Buffer.from(secret.slice(at, at + 12)).toString('base64'))
      for (const file of files) {
        expect((await stat(file)).mode & 0o077).toBe(0)
        const text = await readFile(file, 'latin1')
        for (const form of ['hunter2', 'swordfish', ...inBase64]) expect(text).not.toContain(form)
      }
      const again = await scene.join(sdk, 'room/a', { ...env, ...noKeeper })
      expect(await again.ask('watch', { name: scene.name('common') })).toMatchObject({ value: { n: 1 } })
      const kept = again.ask('watch', { name: scene.name('room'), timeoutMs: 300 })
      if (hasKey) expect(await kept).toMatchObject({ value: { text: secret }, secret: true, from: 'last-good' })
      else await expect(kept).rejects.toMatchObject({ code: 'E_TIMEOUT' })
    },
  )
