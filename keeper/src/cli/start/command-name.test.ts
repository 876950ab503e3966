import { PassThrough } from 'node:stream'
import { expect, test } from 'vitest'
import { commandNames } from '../commands.js'
import { createProgram } from '../program.js'
import { loadProgram } from './bundle.js'
import { commandNameOf, largeCommands } from './command-name.js'

test('the command is found behind each global option', async () => {
  const { options } = await createProgram({})
  for (const { long, required } of options.filter(({ long }) => long !== '--version'))
    expect(commandNameOf([long, ...(required ? ['agent'] : []), 'get', 'status']), long).toBe('get')
})

test.each([
  ['--output=json status', 'status'],
  ['exec --as a -- program --help', 'exec'],
  ['--token-file --odd exec ps', 'exec'],
  ['- kv', 'help'],
  ['get --help', 'help'],
  ['--version', 'help'],
  ['--output json', 'help'],
  ['../../etc/passwd', 'help'],
])('`keeper %s` runs %s', (words, name) => {
  expect(commandNameOf(words.split(' '))).toBe(name)
})

test('the small bundle has each command that is not large', async () => {
  const { run } = loadProgram('kv')
  for (const name of commandNames) {
    const io = { env: {}, stdout: new PassThrough(), stderr: new PassThrough() }
    expect((await run([name, '--help'], io as never)) === 0, name).toBe(!largeCommands.has(name))
  }
})
