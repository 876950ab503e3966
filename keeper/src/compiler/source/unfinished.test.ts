import { expect, test } from 'vitest'
import type { MonotonicMs } from '../../base/clock.js'
import { limits } from '../../base/limits.js'
import { tree } from '../testing/tree.js'
import { UnfinishedFiles } from './unfinished.js'

const { settleCutMs: cut, settleShortMs: short } = limits
const of = (text?: string) => tree(text === undefined ? {} : { 'push/a.env': text })

test.each([
  ['A=1\n', 'A=2\n', 0],
  ['A=1', 'A=2', 0],
  ['A=1\n', 'A=1\nB=2\n', 0],
  ['A=1000\n', 'A=20', cut],
  ['A=1000', 'A=20', short],
  ['A=1\n', '', cut],
  ['A=1\n', undefined, cut],
  ['A=1\nB=2\n', 'A=1\n', cut],
  ['A=1\nB=2\n', 'A=2\n', short],
  [undefined, 'A=1\n', short],
])('%j that becomes %j waits %d ms', (before, after, waitMs) => {
  const files = new UnfinishedFiles()
  expect(files.waitMs(of(before), of(after), 0 as MonotonicMs)).toBe(waitMs)
  expect(files.waitMs(of(before), of(after), waitMs as MonotonicMs)).toBe(0)
})

test('a file that is renamed into place does not wait', () => {
  const files = new UnfinishedFiles()
  files.note('rename', 'push/a.env')
  expect(files.waitMs(of('A=1000\n'), of('A=20'), 0 as MonotonicMs)).toBe(0)
})

test('a file that was emptied waits while it grows, but not for ever', () => {
  const files = new UnfinishedFiles()
  let lines = 0
  while (files.waitMs(of('A=1\n'), of('B=2\n'.repeat(lines)), (lines * 100) as MonotonicMs) > 0) lines++
  expect(lines * 100).toBe(limits.settleUnfinishedMsMax)
})
