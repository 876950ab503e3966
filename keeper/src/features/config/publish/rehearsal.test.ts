import { expect, test } from 'vitest'
import { compileTree } from '../../../compiler/config/compiler.js'
import { tree } from '../../../compiler/testing/tree.js'
import { rehearsed } from './rehearsal.js'

test('after a rehearsal, also a failed one, only other files are compiled', async () => {
  let compiles = 0
  const counting = async (files) => {
    compiles++
    return compileTree(files)
  }
  const room = (text) => tree({ 'push/room.yaml': text })
  const compile = await rehearsed(counting, async (one) => {
    await one(room('a: 1'))
    throw new Error('refused')
  })
  expect(await compile(room('a: 1'))).toEqual(compileTree(room('a: 1')))
  expect(compiles).toBe(1)
  expect(await compile(room('a: 2'))).toEqual(compileTree(room('a: 2')))
  expect(compiles).toBe(2)
})
