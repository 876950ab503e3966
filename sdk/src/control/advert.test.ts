import { expect, test } from 'vitest'
import { limits as keeperLimits } from '../../../keeper/src/base/limits.js'
import { limits } from '../limits.js'
import { createTestKeeper } from '../testing/test-keeper.js'
import { Picker } from './pick.js'
import { ScriptedControl } from './testing/scripted-control.js'

test('many changes make one report a second, and a new session gets the last', async () => {
  const scripted = await new ScriptedControl().welcomed()
  const weights = () => scripted.sent('life').flatMap(({ weight }) => weight ?? [])
  for (let weight = 1; weight <= 30; weight++) {
    scripted.keeper.setWeight(weight)
    await scripted.live(50)
  }
  await scripted.live(3_000)
  expect(weights()).toEqual([1, 20, 30])
  scripted.keeper.setMetadata({ shard: '7' })
  await scripted.reconnect({ resumed: false })
  expect(scripted.sent('life')[0]).toMatchObject({ weight: 30, metadata: { shard: '7' } })
})

test('what a keeper would refuse is refused at the call', async () => {
  const { keeper } = await new ScriptedControl().welcomed()
  const { labelsMax, labelBytesMax, metadataBytesMax, weightMax, advertEveryMs } = keeperLimits
  expect(limits).toMatchObject({ metadataBytesMax, weightMax, advertEveryMs })
  expect(limits).toMatchObject({ metadataKeysMax: labelsMax, metadataTextBytesMax: labelBytesMax })
  const entries = (count, bytes) =>
    Object.fromEntries(Array.from({ length: count }, (_, at) => [10 + at, 'x'.repeat(bytes - 2)]))
  keeper.setMetadata(entries(32, 128))
  keeper.setWeight(weightMax)
  expect(() => keeper.setMetadata(entries(33, 2))).toThrow('33 keys; the limit is 32')
  expect(() => keeper.setMetadata(entries(17, 241))).toThrow('4097 bytes; the limit is 4096')
  const invalid = expect.objectContaining({ code: 'E_INVALID_ARGUMENT' })
  for (const metadata of [null, new Map(), { a: 1 }, { '': 'a' }, { a: 'a\nb' }, entries(1, 259)])
    expect(() => keeper.setMetadata(metadata as never)).toThrow(invalid)
  for (const weight of [-1, 0.5, weightMax + 1, Number.NaN, '1'])
    expect(() => keeper.setWeight(weight as never)).toThrow(invalid)
})

test('picks follow the weights, and a new weight moves keys only to or from its instance', () => {
  const listOf = (...weights) => new Picker(weights.map((weight, at) => ({ name: `r${at}`, weight })) as never)
  const [before, after] = [listOf(undefined, 100, 200), listOf(undefined, 100, 600)]
  const keys = Array.from({ length: 8_000 }, (_, at) => `user-${at}`)
  const shareOf = (picks) => picks.filter(({ name }) => name === 'r2').length / picks.length
  expect(shareOf(keys.map((key) => after.first(key)))).toBeCloseTo(0.75, 1.5)
  expect(shareOf(keys.map((_, at) => after.draw(at / keys.length)))).toBe(0.75)
  const moved = keys.filter((key) => before.first(key)?.name !== after.first(key)?.name)
  expect(shareOf(moved.map((key) => after.first(key)))).toBe(1)
})

test('the test keeper passes metadata and weights on', async () => {
  const keepers = createTestKeeper()
  const [one, other] = [await keepers.join({ instance: 'a' }), await keepers.join({ instance: 'b' })]
  one.run()
  other.run()
  const peers = await one.discover(one.self.role)
  other.setMetadata({ shard: '7' })
  other.setWeight(0)
  await expect.poll(() => peers.all[1]).toMatchObject({ state: 'active', metadata: { shard: '7' }, weight: 0 })
  expect(peers.pickMany(2).map(({ name }) => name)).toEqual(['a'])
  await keepers.close()
})
