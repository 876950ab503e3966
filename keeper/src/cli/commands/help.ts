import { Command } from 'commander'
import { exitCodesHelp, globalOptionsHelp } from '../help.js'
import { ioOf } from '../process-io.js'

/** `keeper help`. It replaces commander's own, which knows no topics. */
export const helpCommand = (): Command =>
  new Command('help')
    .description('Show the help of a command, or the global options and exit codes')
    .argument('[topic...]', 'a command, or `options`')
    .addHelpText('after', '\nExamples:\n  keeper help secret put\n  keeper help options')
    .action((topic: string[], _options: object, self: Command) => {
      const program = self.parent ?? self
      if (topic[0] === 'options') ioOf(self).stdout.write(`${globalOptionsHelp(program)}\n\n${exitCodesHelp}\n`)
      else showHelp(program, topic)
    })

function showHelp(program: Command, topic: readonly string[]): never {
  let command = program
  for (const name of topic) command = command.commands.find((one) => one.name() === name) ?? command
  const isUnknown = topic.length > 0 && command === program
  return command.help({ error: isUnknown })
}
