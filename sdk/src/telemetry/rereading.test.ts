import { expect, test } from 'vitest'
import { rereading } from './rereading.js'

const unshared = { all: { fault: expect.stringContaining('let them share their metrics') } }

function open() {
  const program = { reads: 0, totalOf: (_read) => 0 }
  const read = rereading(async () => ({ all: { value: program.totalOf(program.reads++) } }))
  const rounds = async (count) => {
    const all = []
    while (all.length < count) all.push(await read())
    return all
  }
  return { program, rounds }
}

test('workers that answer in turn are found at their first counts, and trusted once they share them', async () => {
  const { program, rounds } = open()
  await rounds(9)
  program.totalOf = (read) => 100 + (read % 2)
  expect(await rounds(9)).toEqual(Array(9).fill(unshared))
  program.totalOf = () => 200
  expect((await rounds(4)).at(-1)).toEqual({ all: { value: 200 } })
})

test('a second worker that answers only later is found by its first fall', async () => {
  const { program, rounds } = open()
  program.totalOf = () => 100
  await rounds(9)
  const first = program.reads
  program.totalOf = (read) => ((read - first) % 3 ? 100 : 7)
  expect(await rounds(1)).toEqual([unshared])
})

test('a reset is passed on, and a steady program is read once a round', async () => {
  const { program, rounds } = open()
  program.totalOf = () => 100
  await rounds(3)
  program.totalOf = () => 7
  expect(await rounds(3)).toEqual(Array(3).fill({ all: { value: 7 } }))
  program.reads = 0
  await rounds(9)
  expect(program.reads).toBe(9)
})
