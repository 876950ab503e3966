import { readFileSync } from 'node:fs'
import { SourceMap } from 'node:module'
import { transformSync } from 'esbuild'
import { expect, test } from 'vitest'
import { mappingsAt } from './mappings.js'

const source = readFileSync(new URL('./capture-profile.ts', import.meta.url), 'utf8').replace(
  /^(?:import .*|export )/gm,
  '',
)

test.each([true, false])('the kept segments give the same places as the whole map, minified: %s', (minify) => {
  const { code, map } = transformSync(
    Array.from({ length: 30 }, (_, at) => `function f${at}() {${source}}`).join('\n'),
    { loader: 'ts', minify, sourcemap: true },
  )
  const [payload, lines] = [JSON.parse(map), code.split('\n')]
  const whole = new SourceMap(payload)
  for (let seed = 1; seed <= 20; seed++) {
    const places = [7919, 104_729, 1_299_709].map((prime) => {
      const lineNumber = (seed * prime) % (lines.length - 1)
      return { lineNumber, columnNumber: (seed * prime) % (lines[lineNumber].length + 1) }
    })
    const mappings = mappingsAt(payload.mappings, places)
    const near = new SourceMap({ ...payload, mappings })
    expect(mappings.length).toBeLessThan(payload.mappings.length / 10)
    for (const { lineNumber, columnNumber } of places)
      expect(near.findEntry(lineNumber, columnNumber)).toEqual(whole.findEntry(lineNumber, columnNumber))
  }
})
