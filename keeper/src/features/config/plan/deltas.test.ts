import { expect, test } from 'vitest'
import { limits } from '../../../base/limits.js'
import { canonicalJson, sha256 } from '../../../compiler/text/canonical.js'
import type { Json } from '../../../compiler/text/json.js'
import { comparisonOf } from './deltas.js'

const comparing = (before: Json, after: Json) => {
  const [was, is] = [canonicalJson(before), canonicalJson(after)]
  const stored = { blob: (hash: string) => (hash === sha256(was) ? was : undefined) }
  return { ...comparisonOf({ fresh: new Map([[sha256(is), is]]), stored }), from: sha256(was), to: sha256(is) }
}

test('a stored value differs from a fresh one in paths and types', () => {
  const { paths, types, from, to } = comparing({ max: 1, ports: [1, 2] }, { max: '1', ports: [1, 3], on: true })
  expect(paths(from, to)).toEqual({
    paths: [
      { pointer: '/max', before: '1', after: '"1"' },
      { pointer: '/on', after: 'true' },
      { pointer: '/ports/1', before: '2', after: '3' },
    ],
    total: 3,
  })
  expect(types(from, to)).toEqual([{ pointer: '/max', before: 'number', after: 'string' }])
})

test('of many changed paths the first are given, with the number of all', () => {
  const list = Array.from({ length: limits.deltaPathsMax + 50 }, (_, at) => at)
  const after = list.map((at) => at + 1)
  const { paths, from, to } = comparing(list, after)
  const { paths: some, total } = paths(from, to)
  expect([some.length, total]).toEqual([limits.deltaPathsMax, after.length])
})

test('of a large value its length is given', () => {
  const { paths, from, to } = comparing({ text: '' }, { text: 'x'.repeat(limits.deltaValueChars) })
  expect(paths(from, to).paths[0]?.after).toBe(`"… ${limits.deltaValueChars + 2} characters"`)
})

test('a missing value differs in nothing', () => {
  const { paths, types, from } = comparing(1, 2)
  expect(paths(from, 'gone')).toEqual({ paths: [], total: 0 })
  expect(types('gone', from)).toEqual([])
})
