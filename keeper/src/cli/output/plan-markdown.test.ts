import type { Diagnostic__Output } from '@keeper/proto'
import { type Node, Parser } from 'commonmark'
import { expect, test } from 'vitest'
import { limits } from '../../base/limits.js'
import { seededRandom } from '../../base/testing/seeded-random.js'
import { note, type ViewLine } from './diff-view.js'
import { planComment } from './plan-markdown.js'
import type { ConfigSection, PlanDescription } from './plan-view.js'

function nodesOf(lines: readonly string[]): Node[] {
  const walker = new Parser().parse(lines.join('\n')).walker()
  const nodes: Node[] = []
  for (let step = walker.next(); step; step = walker.next()) if (step.entering) nodes.push(step.node)
  return nodes
}

const row = (text: string): ViewLine => ({ role: 'row', indent: 0, text })
const diagnostic = (message: string) => ({ severity: 'error', file: '', message }) as Diagnostic__Output
const planOf = (configs: ConfigSection[], more: Partial<PlanDescription> = {}): PlanDescription => ({
  headline: ' on r1',
  configs,
  effects: [],
  notices: [],
  ...more,
})

const config = (title: string, rows: number): ConfigSection => ({
  title,
  lines: [...Array.from({ length: rows }, (_, at) => row(`+ ${title} line ${at}`)), note(2, `changes for ${title}`)],
  rest: `keeper diff ${title}`,
})

test('texts of users stay inside code, and the comment stays within its limit', () => {
  const pieces = [
    '`',
    '```',
    '\n```\n',
    '~~~',
    '<b>',
    '</details>',
    '@ops',
    '#123',
    '[a](b)',
    ' | ',
    '\r',
    '\n# ',
    '\\',
    ' ',
  ]
  const ours = ['document', 'heading', 'list', 'item', 'paragraph', 'strong', 'text', 'code', 'code_block']
  for (let seed = 1; seed <= 100; seed++) {
    const { below } = seededRandom(seed)
    const noise = (): string => Array.from({ length: below(4) }, () => pieces[below(pieces.length)]).join('')
    const text = (): string => `${noise()}USER${below(50) ? '' : '`'.repeat(below(9_000))}${noise()}`
    const some = <One>(make: () => One): One[] => Array.from({ length: 1 + below(seed % 25 ? 3 : 100) }, make)
    const plan = planOf(
      some(() => ({ title: text(), lines: some(() => (below(2) ? row(text()) : note(0, text()))), rest: text() })),
      { effects: some(text), notices: some(() => ({ label: 'held', colour: 'red', text: text(), remedy: text() })) },
    )
    const lines = planComment(
      plan,
      some(() => diagnostic(text())),
      text(),
    )
    const nodes = nodesOf(lines)
    const prose = nodes.flatMap(({ type, literal }) => (type === 'text' ? literal : [])).join('')
    expect(nodes.map(({ type }) => type).filter((type) => !ours.includes(type))).toEqual([])
    expect(prose, `seed ${seed}`).not.toMatch(/USER|[`@#<|]/)
    expect(lines.join('\n').length, `seed ${seed}`).toBeLessThan(limits.planCommentChars)
  }
})

test('a huge diff leaves room for the small ones and for its processes, and says what is missing', () => {
  const comment = planComment(planOf([config('huge', 20_000), config('small', 100)]), [], 'config').join('\n')
  const shown = comment.match(/^\+ huge/gm)?.length ?? 0
  expect(comment.length).toBeLessThan(limits.planCommentChars)
  expect(comment.length).toBeGreaterThan(0.95 * limits.planCommentChars)
  expect(comment).toContain('+ small line 99')
  expect(comment).toContain('changes for huge')
  expect(comment).toContain(
    `**Left out of this comment: ${20_000 - shown} lines.** \`keeper diff huge\` shows the rest.`,
  )
})

test('of 10,000 configs the comment counts those that it leaves out', () => {
  const configs = Array.from({ length: 10_000 }, (_, at) => config(`c${at}`, 2))
  const comment = planComment(planOf(configs), [], 'config').join('\n')
  expect(comment.length).toBeLessThan(limits.planCommentChars)
  expect(comment).toContain(
    `Left out of this comment: ${10_000 - (comment.match(/^####/gm)?.length ?? 0)} more configs.`,
  )
})
