import { expect, test } from 'vitest'
import { KeeperError } from '../../base/errors.js'
import { createOutput } from '../output/output.js'
import { Merger } from './merging.js'
import { Recording } from './recording.js'

function merged(layout, fill) {
  let text = ''
  const stream = { write: (part) => (text += part) }
  const output = createOutput(false, stream, stream)
  const recordings = ['bj', 'sh', 'gz'].map((site) => new Recording(site, output))
  fill(...recordings)
  new Merger(output, layout, ['bj', 'sh', 'gz'], (some) => some.join()).print(recordings)
  return text.trimEnd().split('\n')
}

test('tables with other columns become one, and a user’s text stays in its line', () => {
  const lines = merged({ heading: 'PS' }, (bj, sh, gz) => {
    bj.output.table({ head: ['NAME', 'WHY'], rows: [['room-0', 'a\ngz  forged']], empty: '' })
    sh.output.table({ head: ['NAME', 'PID', 'WHY'], rows: [['room-1', '7', '']], empty: '' })
    gz.fail(new KeeperError('E_TIMEOUT', 'no answer in 3 s'))
  })
  expect(lines).toEqual([
    'SITE  NAME    PID  WHY',
    expect.stringMatching(/^bj {4}room-0 {2}- {4}a.+gz {2}forged$/),
    'sh    room-1  7',
    'gz    unknown: no answer in 3 s',
  ])
})

test('equal blocks are shown once, and lines with a rank in their order', () => {
  const fill = (...all) => all.map(({ output }, at) => output.line(at < 2 ? ['1', '3'] : ['1', '2']))
  expect(merged({ heading: 'N' }, fill)).toEqual(['SITE   N', 'bj,sh  1', 'bj,sh  3', 'gz     1', 'gz     2'])
  const ranked = merged({ heading: 'N', rankOf: (row) => Number(row.get('N')) }, fill)
  expect(
    ranked
      .slice(1)
      .map((line) => line.at(-1))
      .join(''),
  ).toBe('111233')
})
