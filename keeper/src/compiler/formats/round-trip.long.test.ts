/** Random values and texts, read by Keeper and by the readers of other languages. `SEED=7` tries others. */

import { execFileSync, spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { isPosix } from '../../../../test/harness/system.js'
import { seededRandom } from '../../base/testing/seeded-random.js'
import type { Json } from '../text/json.js'
import { type Format, formats, parseConfig } from './parse.js'
import { printValue } from './print.js'
import { printCsv } from './print-csv.js'
import { conf, ini, printSections } from './print-sections.js'

const printIni = (value: Json) => printSections(ini, value)
const printConf = (value: Json) => printSections(conf, value)
const random = seededRandom(Number(process.env.SEED ?? 1))
const pick = <T>(items: readonly T[]) => items[random.below(items.length)] as T
const some = <T>(most: number, make: (at: number) => T) =>
  Array.from({ length: random.below(most + 1) }, (_, at) => make(at))
const cases = <T>(make: () => T) => Array.from({ length: Number(process.env.CASES ?? 200) }, make)

const pieces = [
  ...'ab01  \n\n\r\t\f\\\'"`$#;:=,.-_!&*?|>%@[]{}~é房😀\x01\x7f\x85\xa0\u2028\ufeff',
  ...'y NO on null True 22:22 1_000 0644 0o7 0x1F 1e3 .inf 2024-05-06 << --- ... \\n \\u0041'.split(' '),
]
const text = () => some(4, () => pick(pieces)).join('')
const numbers = [0, -1, 0.1, 1e-7, -1.5e-9, 1e21, 2 ** 53 - 1]
const object = <T>(make: () => T, key: (at: number) => string = text) =>
  Object.fromEntries(some(5, (at) => [key(at), make()] as const))

function json(depth: number, words: readonly Json[]): Json {
  const inner = () => json(depth - 1, words)
  const containers = depth > 0 ? [() => some(3, inner), () => object(inner)] : []
  return pick<() => Json>([text, text, () => pick([...numbers, ...words]), ...containers])()
}

const run = (command: string, args: string[], input: string) =>
  execFileSync(command, args, { input, encoding: 'utf8', maxBuffer: 2 ** 28 })
const pythonWith = (module: string) =>
  ['/usr/bin/python3', 'python3'].find((one) => spawnSync(one, ['-c', `import ${module}`]).status === 0)

function expectRead(format: Format, texts: readonly string[], wanted: readonly unknown[]) {
  expect(wanted).toHaveLength(texts.length)
  for (const [at, one] of texts.entries()) {
    const { value, issues } = parseConfig(format, one)
    expect(value ?? issues, JSON.stringify(one)).toEqual(wanted[at])
  }
}

/** `body` is that of a Python function of `text`. */
function testWithPython(format: Format, texts: readonly string[], module: string, body: string) {
  test(`Python's ${module} reads the same as Keeper`, ({ skip }) => {
    const python = pythonWith(module) ?? skip()
    const program = `import io, json, sys, ${module}\ndef read(text): ${body}\nprint(json.dumps([read(one) for one in json.load(sys.stdin.buffer)], default=repr))`
    expectRead(format, texts, JSON.parse(run(python, ['-c', program], JSON.stringify(texts))))
  })
}

describe.each([
  ['json', 'json', 'json.loads', [true, null]],
  ['yaml', 'yaml', 'yaml.safe_load', [false, null, 1e20]],
  ['toml', 'tomllib', 'tomllib.loads', [true, false, 1e20]],
] as const)('printed %s', (format, module, load, words) => {
  const values = cases(() => object(() => json(2, words)))
  const texts = values.map((value) => printValue(format, value))
  test('reads back the same', () => expectRead(format, texts, values))
  testWithPython(format, texts, module, `return ${load}(text)`)
})

test('JSON with comments reads the same as without', () => {
  const values = cases(() => object(() => json(2, [null])))
  const texts = values.map((value) =>
    printValue('json', value).replace(/\n/g, () => pick(['// "a\n', '/* , */', '\r\n'])),
  )
  expectRead('jsonc', texts, values)
})

describe('.properties', () => {
  const values = cases(() => object(text, () => `${text()}k`))
  const printed = values.map((value) => printValue('properties', value))
  const part = () => pick([...'a =:#!\t', '\\ ', '\\\\', '\\t', '\\q', '\\u00e9', '\\\n  x', '\\\r\n x', '\\\rx'])
  const typed = cases(() =>
    some(4, (at) => `${pick(['', ' '])}k${at}${some(6, part).join('')}${pick(['\n', '\r\n', '\r', '\n#a\\\n'])}`).join(
      '',
    ),
  )
  test('that was printed reads back the same', () => expectRead('properties-flat', printed, values))

  test('is read by Java as by Keeper, printed or typed', ({ skip }) => {
    if (!spawnSync('java', ['--list-modules']).stdout?.includes('jdk.compiler')) skip()
    const texts = [...printed, ...typed]
    const input = texts.map((one) => `${Buffer.from(one).toString('base64')}\n`).join('')
    const lines = run(
      'java',
      ['-XX:TieredStopAtLevel=1', join(import.meta.dirname, '../testing/ReadProperties.java')],
      input,
    )
    expectRead(
      'properties-flat',
      texts,
      lines
        .trim()
        .split('\n')
        .map((line) => JSON.parse(line)),
    )
  })
})

describe('printed .env', () => {
  const values = cases(() => ({ A: text() + text() }))
  const texts = values.map((value) => printValue('env', value))
  test('reads back the same', () => expectRead('env', texts, values))

  test.runIf(isPosix)('is read by a shell as the same texts', () => {
    const output = run('sh', [], texts.map((one) => `${one}printf '%s\\0' "$A"\n`).join(''))
    expect(output.split('\0').slice(0, -1)).toEqual(values.map(({ A }) => A))
  })
})

describe.each([',', ';', '\t'])('CSV separated by %j', (separator) => {
  const cell = (one: string) =>
    /["\r\n]/.test(one) || one.includes(separator) || random.below(4) === 0 ? `"${one.replaceAll('"', '""')}"` : one
  const values = cases(() => some(4, () => ({ a: text(), b: `${text()}x`, c: text() })))
  const texts = values.map((rows) =>
    [['a', 'b', 'c'], ...rows.map(Object.values)]
      .map((row) => row.map(cell).join(separator))
      .join(pick(['\n', '\r\n', '\r'])),
  )
  test('reads back the same', () => expectRead('csv', texts, values))
  testWithPython(
    'csv',
    texts,
    'csv',
    `return list(csv.DictReader(io.StringIO(text, newline=''), delimiter='${separator}'))`,
  )
})

describe('INI', () => {
  const words = () => `/${some(4, () => pick([...'a =:,"\\%[]é', ' ; note'])).join('')}`
  const more = () => pick(['\n', '# note\n', `    ${words()}\n`])
  const member = (at: number) => `k${at}${pick(['=', ' = ', ': '])}${pick(['', words()])}\n${some(3, more).join('')}`
  const section = (at: number, indent = pick(['', '  '])) =>
    `[s${at}]\n${some(3, (key) => indent + member(key)).join('')}`
  const texts = cases(() =>
    some(3, section)
      .join('')
      .replaceAll('\n', pick(['\n', '\r\n'])),
  )
  const body = `p = configparser.RawConfigParser(inline_comment_prefixes=';'); p.read_string(text); return {s: dict(p[s]) for s in p.sections()}`
  testWithPython('ini', texts, 'configparser', body)

  describe('that was read and printed', () => {
    const values = texts.map((one) => parseConfig('ini', one).value)
    const printed = values.map(printIni)
    test('reads back the same', () => expectRead('ini', printed, values))
    testWithPython('ini', printed, 'configparser', body)
  })
})

test.each([
  ['ini', printIni],
  ['conf', printConf],
] as const)('printed %s reads back the same, or is refused', (format, print) => {
  const key = () => pick(['a', 'b', 'c', 'd', 'e.f', 'Host', 'Match', 'all', text()])
  const member = (depth: number): Json =>
    pick<() => Json>([
      text,
      text,
      () => [text(), text()],
      () => (depth > 0 ? object(() => member(depth - 1), key) : 'x'),
    ])()
  const outcomes = cases(() => object(() => member(2), key)).map((value) => {
    let printed: string
    try {
      printed = print(value)
    } catch (error) {
      expect(error.message).toContain('cannot hold')
      return 'refused'
    }
    expectRead(format, [printed], [value])
    return 'printed'
  })
  expect(new Set(outcomes)).toEqual(new Set(['printed', 'refused']))
})

describe('printed CSV', () => {
  const row = () => ({ a: text(), b: `${text()}x`, c: text() })
  const values = cases(() => [row(), ...some(3, row)])
  const texts = values.map((value) => printCsv(value, undefined))
  test('reads back the same', () => expectRead('csv', texts, values))
  testWithPython('csv', texts, 'csv', "return list(csv.DictReader(io.StringIO(text, newline='')))")
})

test.each([...new Set(formats.values())])('any text gives a value or an error as %s', (format) => {
  for (const one of cases(() => some(8, text).join(''))) {
    const { value, issues } = parseConfig(format, one)
    expect(
      issues.some(({ severity }) => severity !== 'warning'),
      JSON.stringify(one),
    ).toBe(value === undefined)
  }
})
