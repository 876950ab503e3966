import { expect, test } from 'vitest'
import { holdersByStep, instancesByStep } from './steps.js'

const rooms = (count: number) =>
  Array.from({ length: count }, (_, at) => ({ instance: `room-${at}`, zone: at % 3 === 0 ? 'bj' : 'sh' })).reverse()

test.each([
  [[1, '10%', 'zone=bj'], 30, [1, 2, 9, 18]],
  [['7%'], 100, [7, 93]],
  [[5, 2, 'zone=gz', '100%'], 8, [5, 3]],
  [['zone=bj, instance=room-3', '1%'], 4, [1, 3]],
  [[1], 1, [1]],
  [[], 3, [3]],
])('the steps %j of %i rooms add %j', (steps, count, sizes) => {
  expect(instancesByStep(steps, rooms(count), new Set()).map(({ length }) => length)).toEqual(sizes)
})

test('holders come first, in the order of their numbers', () => {
  expect(instancesByStep([2], rooms(12), new Set(['room-10', 'room-2', 'room-11']))[0]).toEqual(['room-2', 'room-10'])
})

test('a first step whose labels match nobody takes one process', () => {
  const processes = ['a', 'b', 'c'].map((instance) => ({ instance, zone: 'bj' }))
  expect(instancesByStep(['zome=bj'], processes, new Set())).toEqual([['a'], ['b', 'c']])
})

test('where standbys run no program, the first step has a holder and every standby', () => {
  const byStep = (...holders) => holdersByStep([1], rooms(4), new Set(holders), new Set())
  expect(byStep('room-0', 'room-2')).toEqual([['room-1', 'room-3', 'room-0'], ['room-2']])
  expect(byStep()).toEqual([['room-0'], ['room-1', 'room-2', 'room-3']])
})
