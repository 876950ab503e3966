import { readFileSync } from 'node:fs'
import { SourceMap } from 'node:module'
import { transformSync } from 'esbuild'
import { expect, test } from 'vitest'
import { originsOf } from './mappings.js'

const source = readFileSync(new URL('./mappings.ts', import.meta.url), 'utf8').replace(/^(?:import .*|export )/gm, '')

const inPieces = (text, size) => async (use) => {
  const bytes = Buffer.from(text)
  for (let at = 0; at < bytes.length; at += size) use(bytes.subarray(at, at + size))
}
const at = (lineNumber, columnNumber) => ({ lineNumber, columnNumber })

async function found(map, ...places) {
  const origins = await originsOf(inPieces(JSON.stringify(map), 1), places)
  return places.map((place) => origins.get(place)).map((one) => one && `${one.source}:${one.lineNumber}`)
}

test.each([
  [true, 1],
  [false, 7],
  [true, 1e6],
])("a map in pieces gives the same places as Node's reader, minified: %s, %d bytes each", async (minify, size) => {
  const { code, map } = transformSync(source, { loader: 'ts', minify, sourcemap: true, sourcefile: 'a "中".ts' })
  const whole = new SourceMap(JSON.parse(map))
  const places = code
    .split('\n')
    .flatMap((line, lineNumber) => Array.from(line.matchAll(/\w+/g), ({ index }) => at(lineNumber, index)))
  const origins = await originsOf(inPieces(map, size), places)
  expect(origins.size).toBeGreaterThan(300)
  for (const place of places) {
    const entry = whole.findEntry(place.lineNumber, place.columnNumber)
    expect(origins.get(place)).toEqual(
      entry.generatedLine === place.lineNumber
        ? {
            ...at(entry.originalLine, entry.originalColumn),
            source: entry.originalSource,
            name: entry.generatedColumn === place.columnNumber ? entry.name : undefined,
          }
        : undefined,
    )
  }
})

test.each([
  ['a segment of one field', ['a.js'], 'AAAA;A;AACA'],
  ['a line without segments', ['a.js'], 'AAAA;;AACA'],
  ['a source that is null', ['a.js', null], 'AAAA;ACAA;ADCA'],
  ['a source that is missing', ['a.js'], 'AAAA;ACAA;ADCA'],
  ['a negative line', ['a.js'], 'AAAA;AADA;AAEA'],
])('%s has no origin, and the next line has', async (_, sources, mappings) => {
  expect(await found({ sources, mappings }, at(0, 5), at(1, 5), at(2, 5))).toEqual(['a.js:0', undefined, 'a.js:1'])
})

test('each section of an index map begins at its offset, which may follow it', async () => {
  const section = (name, line, column) => ({
    map: { mappings: 'AAAA;AACA', sources: [name] },
    offset: { line, column },
  })
  const map = { sources: [], sections: [section('a.js', 1, 0), section('b.js', 2, 10)] }
  expect(await found(map, at(0, 0), at(1, 0), at(2, 9), at(2, 10), at(3, 0))).toEqual([
    undefined,
    'a.js:0',
    'a.js:1',
    'b.js:0',
    'b.js:1',
  ])
})
