import { expect, test } from 'vitest'
import { encodeText } from '../../../base/codec.js'
import { limits } from '../../../base/limits.js'
import type { ConfigRecord } from '../../../model/records/config.js'
import { noTouches } from '../../../model/touches.js'
import type { Rights } from '../../../session/rights.js'
import { deltaOf } from '../plan/deltas.js'
import type { ConfigDelta } from '../types.js'
import { differFor } from './wire-difference.js'

const rightsTo = (permission: string): Rights => ({ may: (asked: string) => asked === permission }) as Rights

/** The change of a config from one value to another. A value that is undefined is not stored. */
function delta(name: string, before: string | undefined, after: string): ConfigDelta {
  const record = (hash: string): ConfigRecord => ({
    v: 1,
    name,
    audience: { labels: {} },
    overlays: [],
    variants: [{ overlays: [], hash, revision: 0 }],
    files: [],
    changeSet: '',
  })
  const stored = { blob: () => (before === undefined ? undefined : encodeText(JSON.stringify(before))) }
  const fresh = new Map([['new', encodeText(JSON.stringify(after))]])
  return deltaOf({ record: record('old'), modRevision: 1 }, record('new'), noTouches, { fresh, stored })
}

test('the diffs of many configs share one limit, and each one that is incomplete says so', async () => {
  const line = `${'字'.repeat(1_000)}\n`
  const deltas = Array.from({ length: 100 }, (_, at) => delta(`a/${at}`, '\n', `\n${line.repeat(10)}`))
  const diffs = await differFor(rightsTo('read')).ofDeltas(deltas)
  const lines = diffs.map((diff) => diff?.parts[0]?.hunks[0]?.lines.slice(1) ?? [])
  const bytes = Buffer.byteLength(lines.flat().join(''))
  expect(bytes).toBeLessThan(limits.diffResponseBytesMax)
  expect(bytes).toBeGreaterThan(0.9 * limits.diffResponseBytesMax)
  expect(diffs.at(-1)?.skipped).toBe(true)
  for (const [at, diff] of diffs.entries())
    expect(diff?.skipped || (lines[at]?.length ?? 0) + (diff?.omitted ?? 0) === 10).toBe(true)
})

test('a value that is not stored gives a skipped diff, not an added value', async () => {
  expect(await differFor(rightsTo('read')).ofDeltas([delta('a/b', undefined, 'x\n')])).toEqual([
    { parts: [], omitted: 0, skipped: true },
  ])
})

test.each([
  ['read', true],
  ['publish', true],
  ['undo', false],
  ['approve', false],
])('a client with only the permission %s gets a diff: %s', async (permission, isSent) => {
  const [diff] = await differFor(rightsTo(permission)).ofDeltas([delta('a/b', 'x\n', 'y\n')])
  expect(diff !== undefined).toBe(isSent)
})
