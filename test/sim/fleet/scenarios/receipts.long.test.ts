import { serverFrame } from '@keeper/proto/wire'
import { expect, test } from 'vitest'
import { version } from '../room.js'
import { openScene } from './scene.js'

test.each([
  ['', 0],
  ['rollout: { steps: [1, 2], watch: 1s }', 2],
])('with the role file "%s", the keepers ask %i of four processes for a receipt', async (file, count) => {
  const fleet = await openScene(version(1, file))
  const rooms = await fleet.join(fleet.add(4))
  const asked = new Set()
  fleet.onDelivery = (to, bytes) => {
    if (to && serverFrame.decode(bytes).push?.changes.some(({ wantsReceipt }) => wantsReceipt)) asked.add(to)
  }
  await fleet.apply(version(2, file))
  await fleet.until('the change', () => rooms.every(({ value }) => value.own === 2))
  expect(asked.size).toBe(count)
})
