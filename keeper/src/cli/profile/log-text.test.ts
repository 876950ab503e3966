import { expect, test } from 'vitest'
import { logPages } from './log-text.js'

test('a log stays text wherever its pages end', () => {
  const bytes = Buffer.from('a\t中👩‍💻 <b>\r\n\x1b[1;31mred\x1b[0m \x1b]0;t\x07\x1b[2J\rx\u202e\x9b\n\x1b[')
  const shown = 'a\t中👩‍💻 <b>\nred \\u{1b}]0;t\\u{7}\\u{1b}[2J\\u{d}x\\u{202e}\\u{9b}\n\\u{1b}['
  for (let first = 0; first <= bytes.length; first++)
    for (let second = first; second <= bytes.length; second++) {
      const pages = [bytes.subarray(0, first), bytes.subarray(first, second), bytes.subarray(second), undefined]
      expect(pages.map(logPages()).join('')).toBe(shown)
    }
})
