import { expect, test } from 'vitest'
import { pathChange } from './path-change.js'

test('a change far into a long text shows the part that differs', () => {
  const conf = (answer) => JSON.stringify(`${'# a comment\n'.repeat(20)}location / { return 200 ${answer}; }`)
  expect(pathChange({ pointer: '/conf', beforeJson: conf('two'), afterJson: conf('six') })).toBe(
    '/conf …tion / { return 200 two; }" → …tion / { return 200 six; }"',
  )
})

test('a long list of objects shows the item that it gains', () => {
  const list = (...names) => JSON.stringify(names.map((name) => ({ role: `push/${name}`, to: `/services/${name}` })))
  expect(pathChange({ pointer: '', beforeJson: list('room', 'gate'), afterJson: list('room', 'gate', 'saver') })).toBe(
    '/ + {"role":"push/saver","to":"/services/saver"}',
  )
})
