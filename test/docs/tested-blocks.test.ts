import { expect, test } from 'vitest'
import { argumentsOf, untestedCommands } from './tested-blocks.js'

const block = '$ keeper kv get a --prefix  # a note\nits output'

test.each([
  ['as a list', "run('kv', 'get', 'a', '--prefix')"],
  ['in a script', "sh('cd x && keeper kv get a --prefix')"],
  ['from the page', "blocksFor('a.md', import.meta.filename)"],
])('a command is tested if its test has it %s', (_, source) => {
  expect(untestedCommands('a.md', block, source)).toEqual([])
})

test.each([
  ['as scattered words', "run('kv', 'put', 'a'); run('get', '--prefix')"],
  ['with an option in between', "run('kv', 'get', '--all', 'a', '--prefix')"],
  ['in a longer list', "run('kv', 'get', 'a', '--prefix', '--all')"],
  ['in a longer command', "sh('keeper kv get a --prefix --all')"],
  ['in a comment', 'run() // keeper kv get a --prefix'],
  ['in a title', "test('`keeper kv get a --prefix` lists', () => {})"],
  ['from another page', "blocksFor('b.md', import.meta.filename)"],
  ['from the blocks of another test', "blocksFor('a.md', other)"],
])('a command is untested if its test has it %s', (_, source) => {
  expect(untestedCommands('a.md', block, source)).toEqual(['keeper kv get a --prefix'])
})

test('each command of a line counts by itself', () => {
  expect(untestedCommands('a.md', 'npm install && npm start', "sh('npm install && npm test')")).toEqual(['npm start'])
})

test('the arguments of a block keep quoted text whole, and take the values of the test', () => {
  const blocks = ['$ keeper apply config \\\n  --reason "more rooms"\nr5 done', 'keeper ps']
  expect(argumentsOf(blocks, { config: 'a b' })).toEqual([['apply', 'a b', '--reason', 'more rooms'], ['ps']])
})
