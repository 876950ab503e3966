import { expect, test } from 'vitest'
import { createProgram } from '../program.js'
import { commandNameOf } from './command-name.js'

test('the command is found behind each global option', async () => {
  const { options } = await createProgram({})
  for (const { long, required } of options.filter(({ long }) => long !== '--version'))
    expect(commandNameOf([long, ...(required ? ['agent'] : []), 'get', 'status']), long).toBe('get')
})

test.each([
  ['--output=json status', 'status'],
  ['exec --as a -- program --help', 'exec'],
  ['get --help', 'help'],
  ['--version', 'help'],
  ['--output json', 'help'],
  ['../../etc/passwd', 'help'],
])('`keeper %s` runs %s', (words, name) => {
  expect(commandNameOf(words.split(' '))).toBe(name)
})
