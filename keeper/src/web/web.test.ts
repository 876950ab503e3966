import { execFileSync } from 'node:child_process'
import { expect, test } from 'vitest'
import { isPosix } from '../../../test/harness/system.js'
import { shellWord, visible } from '../base/safe-text.js'
import { problemOf } from '../model/problems/list.js'
import { problemTextOf } from '../model/problems/texts.js'
import { problemKinds } from '../model/records/problem.js'
import { callTreeOf } from './call-tree.js'
import chinese from './chinese.json' with { type: 'json' }

test.runIf(isPosix)(
  'a shell reads each quoted word as the text that it was, and no word has a control character',
  () => {
    const pieces = [...' \'"\\$`!*;&|<>(){}#~=a中\n\t\u001b\u202e', '$(echo x)', '']
    const texts = pieces.flatMap((a) => pieces.map((b) => a + b))
    const words = texts.map(shellWord).join(' ')
    expect(visible(words)).toBe(words)
    expect(String(execFileSync('bash', ['-c', `printf '%s\\0' ${words}`])).split('\0')).toEqual([...texts, ''])
  },
)

test('a translation uses no value that its English phrase lacks, and leaves none out', () => {
  const slots = (text) => new Set(text.match(/\{\d\}/g))
  for (const [english, translated] of Object.entries(chinese))
    expect(slots(translated), english).toEqual(slots(english))
})

test('each sentence of each kind of problem has a translation', () => {
  const variants = [
    {},
    { subject: '_keeper/roles/push/room' },
    { subject: 'n1', count: 2, keeper: { spare: 1, peer: '' }, config: { runs: 1 }, reason: 'why' },
  ]
  const phrases = problemKinds
    .flatMap((kind) => variants.map((more) => problemTextOf(problemOf(kind, '', more))))
    .flatMap(({ title, detail, advice }) => [title, ...detail, ...advice].map(([phrase]) => phrase))
  expect(phrases.filter((phrase) => !(phrase in chinese))).toEqual([])
})

test('a call tree counts recursion once, and compares profiles of different lengths by their shares', () => {
  const [main, walk] = [
    ['main', 'a.js', 1],
    ['walk', 'a.js', 9],
  ]
  const now = {
    frames: [main, walk],
    stacks: [
      [[1, 1, 0], 500_000],
      [[0], 250_000],
    ],
    durationMs: 1_000,
  }
  const before = { frames: [walk, main], stacks: [[[0, 1], 500_000]], durationMs: 4_000 }
  const { root, calls, functions } = callTreeOf(now, before)
  expect(root).toMatchObject({ total: 0.75, totalBefore: 0.125 })
  expect(functions[0]).toMatchObject({ name: 'walk', place: 'a.js:9', self: 0.5, total: 0.5, before: { self: 0.125 } })
  expect(calls.map(({ of }) => of.name)).toEqual(['', 'main', 'walk', 'walk'])
})
