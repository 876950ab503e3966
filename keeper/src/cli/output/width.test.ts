import stringWidth from 'string-width'
import { expect, test } from 'vitest'
import { createOutput, table } from './output.js'
import { cut } from './path-change.js'
import { widthOf } from './width.js'
import { wrapping } from './wrapping.js'

const accented = 'e\u0301'
const family = '👨‍👩‍👧'

test('a table aligns Chinese text, emoji and combining marks', () => {
  const names = ['room', '房间', '（北京）', family, `caf${accented}`]
  expect(
    table(
      ['NAME', 'STATE'],
      names.map((name) => [name, 'up']),
    ),
  ).toEqual([
    'NAME      STATE',
    'room      up',
    '房间      up',
    '（北京）  up',
    `${family}        up`,
    `caf${accented}      up`,
  ])
})

test('a table of 200,000 rows does not overflow the stack', () => {
  expect(table(['A', 'B'], Array(200_000).fill(['房间', 'b'])).at(-1)).toBe('房间  b')
})

test('any three characters are as wide as string-width says', () => {
  const samples = [...'a 1·…→×█░│一鿿，あ한ｶé😀\u0301\ufe0f𠀀', family, '🇨🇳', '1️⃣', '❤️', '👍🏽', 'कि']
  const texts = samples.flatMap((a) => samples.flatMap((b) => samples.map((c) => a + b + c)))
  expect(texts.filter((text) => widthOf(text) !== stringWidth(text))).toEqual([])
})

test('a very long cell is measured', () => {
  expect(widthOf('あ'.repeat(100_000))).toBe(200_000)
})

test.each([
  ['a', 60, 57],
  ['房', 30, 28],
  [family, 30, 28],
  ['🇨🇳', 30, 28],
  [accented, 60, 57],
])('a text of %s is cut by columns, between characters', (character, fitting, kept) => {
  expect(cut(character.repeat(fitting))).toBe(character.repeat(fitting))
  expect(cut(character.repeat(fitting + 1))).toBe(`${character.repeat(kept)}…`)
})

test('a line wraps by columns', () => {
  let said = ''
  const stream = { isTTY: true, columns: 10, write: (text) => (said += text) }
  wrapping(createOutput(false, stream, stream)).line(`${accented.repeat(7)} ${family} 房间 房间 房间`)
  expect(said).toBe(`${accented.repeat(7)} ${family}\n  房间\n  房间\n  房间\n`)
})
