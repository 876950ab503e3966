import { Command } from 'commander'
import { expect, test } from 'vitest'
import { withContext } from './context.js'

test('the TLS key of KEEPER_KEY is not taken for a command’s own --key', async () => {
  const program = new Command()
  const globals = { endpoints: '127.0.0.1:1', namespace: 'default', cert: 'a.pem', key: 'a.key' }
  for (const [name, value] of Object.entries(globals)) program.setOptionValue(name, value)
  const keys = []
  program
    .command('discover')
    .option('--key <key>')
    .action(withContext(async (_context, _args, { key }) => void keys.push(key)))
  await program.parseAsync(['discover'], { from: 'user' })
  await program.parseAsync(['discover', '--key', 'user-7'], { from: 'user' })
  expect(keys).toEqual([undefined, 'user-7'])
})
