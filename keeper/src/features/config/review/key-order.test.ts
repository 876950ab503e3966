import { expect, test } from 'vitest'
import { limits } from '../../../base/limits.js'
import { compiled } from '../../../compiler/testing/effective.js'
import { keyOrderNotes } from './key-order.js'

const reordered = [expect.stringContaining('only the order of keys changed')]

test.each([
  ['yaml', 'routes: {/api: a, /: b}', 'routes: {/: b, /api: a}', reordered],
  ['json', '[{"2": 0, "1": 0}]', '[{"1": 0, "2": 0}]', reordered],
  ['toml', '[a]\n[b]', '[b]\n[a]', reordered],
  ['properties', 'a=1\nb=2', 'b=2\na=1', reordered],
  ['yaml', 'b: 1\na: 2', 'b: 1 # why\na: 2', []],
  ['yaml', 'a: 1\nb: 2', 'b: 3\na: 1', []],
  ['json', '{}', '{}'.padEnd(limits.keyOrderBytesMax + 1), [expect.stringContaining('no value did')]],
])('an edit of .%s %j gets a note only if it may have meant an order', async (extension, before, after, messages) => {
  const live = compiled({ [`push/a.${extension}`]: before })
  const view = { config: () => ({ record: live.configs[0] }) as never, blob: (hash: string) => live.blobs.get(hash) }
  const notes = await keyOrderNotes(view, compiled({ [`push/a.${extension}`]: after }))
  expect(notes.map(({ message }) => message)).toEqual(messages)
})
