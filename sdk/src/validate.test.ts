import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { clientFrame } from '@keeper/proto/wire'
import { expect, test } from 'vitest'
import { limits } from './limits.js'
import { ScriptedKeeper } from './testing/scripted-keeper.js'
import { createTestKeeper } from './testing/test-keeper.js'

type Check = (value: unknown) => unknown

const answersLikeAjv: Check = Object.assign((value: unknown) => value !== 'lots', {
  errors: [{ instancePath: '/max', message: 'must be integer' }],
})
const issue = { path: ['max'], message: 'expected number' }

const refusing: [string, Check, string][] = [
  [
    'false',
    (value) => value !== 'lots',
    'validate answered false, which refuses the value; to accept a value, return true or nothing',
  ],
  ['false, with errors like ajv’s', answersLikeAjv, '/max must be integer'],
  ['{ success: false }', (value) => ({ success: value !== 'lots' }), 'validate answered { success: false }'],
  ['issues', (value) => (value === 'lots' ? { issues: [issue] } : { value }), 'max expected number'],
  ['{ error }', (value) => (value === 'lots' ? { error: new Error('too many'), value } : { value }), 'too many'],
  ['an error', (value) => (value === 'lots' ? new Error('too many') : undefined), 'too many'],
  [
    'an error of another realm that it throws',
    (value) => (value === 'lots' ? runInNewContext('throw new Error("too many")') : undefined),
    'too many',
  ],
]

test.each(refusing)('a validate that answers with %s refuses the value', async (_what, validate, reason) => {
  const keepers = createTestKeeper({ configs: { 'push/room': 'few' } })
  const keeper = await keepers.join()
  const room = await keeper.config<unknown>('push/room', { validate })
  expect(await keepers.set('push/room', 'lots')).toMatchObject([{ state: 'rejected', reason: `push/room: ${reason}` }])
  expect(room.value).toBe('few')
  await keepers.close()
})

test.each([false, { success: false }, { issues: ['late'] }, [], null, 0])(
  'a validate that gives back what it was given takes %j',
  async (value) => {
    const keepers = createTestKeeper({ configs: { 'push/room': value } })
    const keeper = await keepers.join()
    const validate: Check = (given) => (typeof given === 'object' ? structuredClone(given) : given)
    expect((await keeper.config<unknown>('push/room', { validate })).value).toEqual(value)
    await keepers.close()
  },
)

test('what a handler demanded ends with its Config, and what a Config in use demands does not', async () => {
  setFlagsFromString('--expose-gc')
  const collect: () => void = runInNewContext('gc')
  const keepers = createTestKeeper({ configs: { 'push/room': 1 } })
  const keeper = await keepers.join()
  let [checked, used] = [0, 0]
  const room = await keeper.config<unknown>('push/room', { validate: () => void used++ })
  const handle = async () => (await keeper.config<unknown>('push/room', { validate: () => void checked++ })).value
  for (let request = 0; request < 1_000; request++) await handle()
  await expect
    .poll(async () => {
      collect()
      await new Promise((resolve) => setTimeout(resolve, 10))
      ;[checked, used] = [0, 0]
      await keepers.set('push/room', Math.random())
      return checked
    })
    .toBeLessThanOrEqual(16)
  expect([used, typeof room.value]).toEqual([1, 'number'])
  await keepers.close()
})

test('a thousand configs that are refused with a long reason are reported in a frame that keepers take', async () => {
  const keeper = await new ScriptedKeeper().welcomed()
  const names = Array.from({ length: limits.subscriptionsMax }, (_, i) => `push/${i}`)
  const validate = () => {
    throw new Error('€'.repeat(10_000))
  }
  const all = Promise.allSettled(names.map((name) => keeper.keeper.config<unknown>(name, { validate })))
  await keeper.runtime.settle()
  await keeper.push(4, Object.fromEntries(names.map((name) => [name, 1])))
  await all
  const sizes = keeper.now.frames.map((frame) => clientFrame.encode(frame).length)
  expect(keeper.sent('acks').flatMap(({ acks }) => acks)[0]?.configs).toHaveLength(names.length)
  expect(Math.max(...sizes)).toBeLessThan(2 * limits.sentFrameBytes)
})
