import { expect, test } from 'vitest'
import { seededRandom } from '../../base/testing/seeded-random.js'
import { explainValue } from '../refs/explain.js'
import { compiled, diagnosticsOf, effective, valueOfFiles } from '../testing/effective.js'

const list = (items: object): object => ({ type: 'array', items })
const properties = {
  hosts: { ...list({ type: 'string' }), default: ['default'] },
  a: list({ properties: { grid: list(list({ type: 'integer' })) } }),
  'own[0]': { type: 'string' },
  own: list({}),
}
const files = (text: string): Record<string, string> => ({
  'push/room.properties': text,
  'push/room.schema.json': JSON.stringify({ properties }),
})

test('indexed keys are a list only where the schema asks for one', () => {
  expect(valueOfFiles(files('hosts[1]=b,c\nhosts[0]=a\nother[0]=x\nown[0]=y'))).toEqual({
    hosts: ['a', 'b,c'],
    'other[0]': 'x',
    'own[0]': 'y',
  })
})

test('nested lists are read from lines in any order', () => {
  const random = seededRandom(1)
  const some = <Item>(make: () => Item): Item[] => Array.from({ length: 1 + random.below(12) }, make)
  for (let round = 0; round < 15; round++) {
    const a = some(() => ({ grid: some(() => some(() => random.below(1_000))) }))
    const lines = a.flatMap(({ grid }, i) =>
      grid.flatMap((row, j) => row.map((cell, k) => `a[${i}].grid[${j}][${k}]=${cell}`)),
    )
    lines.sort(() => random.below(3) - 1)
    expect(valueOfFiles(files(lines.join('\n')))).toEqual({ a, hosts: ['default'] })
  }
})

test.each([
  ['hosts[0]=a\nhosts[2]=c', /^error .*:2:1 .*no item 1/],
  ['x=1\nhosts[99999999999]=c', /^error .*:2:1 .*no item 0/],
  ['a[0].x=1\na[0].grid[0][1]=1', /^error .*:2:1 .*no item 0/],
  ['hosts[0]=a\nhosts[00]=b', /^error .*same item/],
  ['hosts=a\nhosts[0]=b', /^error .*:2:1 .*keep one/],
  ['x=1\na[0].grid[0][0]=lots', /^error .*:2:17 \/a\/0\/grid\/0\/0: expected integer/],
])('%j is reported at its line', (text, message) => {
  expect(diagnosticsOf(files(text))).toEqual([expect.stringMatching(message)])
})

test('an overlay replaces the list, and explain finds the lines of an item', () => {
  const output = compiled({ ...files('hosts[1]=b\nhosts[0]=a'), 'push/room@zone=bj.ini': 'hosts[0] = c' })
  expect(effective(output, 'push/room', 'cluster=push role=room zone=bj')).toEqual({ hosts: ['c'] })
  const source = { config: () => output.configs[0], blob: (hash: string) => output.blobs.get(hash) }
  expect(explainValue({ name: 'push/room', pointer: '/hosts/0', labels: { zone: 'bj' } }, source).layers).toMatchObject(
    [
      { kind: 'overlay', line: 1, value: 'c' },
      { kind: 'base', line: 2, value: 'a' },
    ],
  )
})
