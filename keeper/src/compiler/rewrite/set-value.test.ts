import { expect, test } from 'vitest'
import { setInText } from './set-value.js'

const path = ['deploy', 'count']

test.each([
  ['yaml', '# rooms\ndeploy:\n    count:  4   # four\n    command: [ a ]\n'],
  ['yaml', 'deploy: { count: 4, command: [a] }\r\n'],
  ['json', '{"deploy":{"count":4}}'],
  ['jsonc', '{ // rooms\n"deploy": { "count": 4, }, }'],
  ['toml', '[deploy]\r\ncount = 4 # four\r\n'],
  ['properties', '# rooms\ndeploy.count = 4\n'],
  ['ini', '[deploy]\ncount=4\n'],
])('in %s only the number changes: %j', (format, text) => {
  expect(setInText(format, text, path, 12)).toBe(text.replace('4', '12'))
})

test.each([
  ['yaml', '# rooms\r\ndeploy:\r\n  command: [a]\r\n', '# rooms\r\ndeploy:\r\n  command: [a]\r\n  count: 12\r\n'],
  ['jsonc', '{\n  // rooms\n  "deploy": {}\n}', '{\n  // rooms\n  "deploy": {\n    "count": 12\n  }\n}'],
  ['toml', '[deploy]\r\nuser = "a"\r\n', '[deploy]\r\nuser = "a"\r\ncount = 12\r\n'],
  ['properties', 'deploy.user=a', 'deploy.user=a\ndeploy.count=12'],
])('in %s a missing key is added', (format, text, expected) => {
  expect(setInText(format, text, path, 12)).toBe(expected)
})

test('any value can be set or removed in YAML', () => {
  const text = 'away: 2 # two\ndeploy:\n  count: 4\n'
  expect(setInText('yaml', text, path, undefined)).toBe('away: 2 # two\ndeploy: {}\n')
  expect(setInText('yaml', text, ['deploy', 'place'], { apart: ['rack'] })).toContain('apart:\n      - rack')
})

test.each([
  ['deploy: { count: &n 4 }\nslots: *n\n', 'deploy: { count: &n 12 }\nslots: 4\n'],
  ['base: &base { count: 4 }\ndeploy: *base\n', 'base: &base { count: 4 }\ndeploy:\n  count: 12\n'],
  ['deploy: [', undefined],
])('an edit changes no other value, and no broken file: %j', (text, expected) =>
  expect(setInText('yaml', text, path, 12)).toBe(expected),
)
