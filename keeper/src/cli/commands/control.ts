import { Command } from 'commander'
import { withContext } from '../client/context.js'
import { authorOf } from '../input/author.js'
import { plain } from '../output/plain.js'

interface Options {
  reason: string
}

/** `keeper control pause` and `resume`: all automation at once. */
export const controlCommand = (): Command =>
  new Command('control')
    .description('pause and resume automation: slots, events and schedules')
    .addHelpText('after', '\nExamples:\n  keeper control pause --reason "network works"\n  keeper control resume')
    .addCommand(
      switchCommand('pause', 'give no slots, events and firings to processes until `keeper control resume`', [
        'control is paused: holders keep their slots; events wait',
        'it stays so until `keeper control resume`',
      ]),
    )
    .addCommand(switchCommand('resume', 'go on with slots, events and schedules', ['control goes on']))

const switchCommand = (name: 'pause' | 'resume', description: string, told: readonly string[]): Command =>
  new Command(name)
    .description(description)
    .option('--reason <text>', 'why, for others', '')
    .addHelpText('after', `\nExamples:\n  keeper control ${name} --reason "network works"`)
    .action(
      withContext<Options, []>(async ({ client, namespace, output }, _args, { reason }) => {
        const author = await authorOf()
        const request = { namespace, paused: name === 'pause', author, reason }
        const view = await client.call('operations', 'SetPaused', request)
        if (output.json) output.value(plain(view))
        else for (const line of told) output.line(line)
        return 0
      }),
    )
