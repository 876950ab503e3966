import { Command } from 'commander'
import { KeeperError } from '../../base/errors.js'
import { authorOf } from '../../client/git/author.js'
import { type Context, withContext } from '../context.js'
import { plain } from '../output/plain.js'

interface Options {
  reason: string
}

const brakesHelp = `
Keeper brakes by itself in three cases:
- Many hosts fall silent at once. Lifting the brake lets Keeper replace their processes.
- Many processes of a role are silent during a rollout. The rollout then continues without them.
- A restored snapshot differs from what the agents run. Keeper then brings the processes to their role files.

Examples:
  keeper control lift-brakes --reason "rack 7 is gone"`

export const controlCommand = (): Command =>
  new Command('control')
    .description('Pause or resume automation (slots, events and schedules), or lift the safety brakes')
    .addHelpText(
      'after',
      '\nExamples:\n  keeper control pause --reason "network works"\n  keeper control resume\n  keeper control lift-brakes',
    )
    .addCommand(
      switchCommand(
        'pause',
        'Stop slot assignments, placements, restarts, rollouts, take-backs, events and schedules until `keeper control resume`',
        ['control is paused: holders keep their slots; events wait', 'it stays so until `keeper control resume`'],
      ),
    )
    .addCommand(
      switchCommand('resume', 'Resume slots, events and schedules; also lifts the safety brakes', ['control goes on']),
    )
    .addCommand(
      new Command('lift-brakes')
        .description('Lift the safety brakes; fails while control is paused')
        .option('--reason <text>', 'the reason, shown in `keeper events`', '')
        .addHelpText('after', brakesHelp)
        .action(withContext<Options, []>(liftBrakes)),
    )

/** Lifts the brakes. It refuses while control is paused, because the same request would also end the pause. */
async function liftBrakes({ client, namespace, output }: Context, _args: [], { reason }: Options): Promise<undefined> {
  const { pausedBy } = await client.call('operations', 'Automation', { namespace })
  if (pausedBy !== '')
    throw new KeeperError(
      'E_CONFLICT',
      `${pausedBy} paused control, so no brake was lifted: \`keeper control resume\` ends the pause and lifts the brakes`,
    )
  const view = await client.call('operations', 'SetPaused', {
    namespace,
    paused: false,
    author: await authorOf(),
    reason,
  })
  if (output.json) output.value(plain(view))
  else output.line('the brakes are lifted')
}

const switchCommand = (name: 'pause' | 'resume', description: string, lines: readonly string[]): Command =>
  new Command(name)
    .description(description)
    .option('--reason <text>', 'the reason, shown in `keeper events`', '')
    .addHelpText('after', `\nExamples:\n  keeper control ${name} --reason "network works"`)
    .action(
      withContext<Options, []>(async ({ client, namespace, output }, _args, { reason }) => {
        const author = await authorOf()
        const request = { namespace, paused: name === 'pause', author, reason }
        const view = await client.call('operations', 'SetPaused', request)
        if (output.json) output.value(plain(view))
        else for (const line of lines) output.line(line)
      }),
    )
