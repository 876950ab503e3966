import { expect, test } from 'vitest'
import { pathChange } from './published.js'

test('a change far into a long text shows the part that differs', () => {
  const conf = (answer) => JSON.stringify(`${'# a comment\n'.repeat(20)}location / { return 200 ${answer}; }`)
  expect(pathChange({ pointer: '/conf', beforeJson: conf('two'), afterJson: conf('six') })).toBe(
    '/conf …tion / { return 200 two; }" → …tion / { return 200 six; }"',
  )
})
