/** The layout of `keeper --help` and `keeper help options`. */

import { type Command, Help } from 'commander'

const COLUMNS = 80

const overviewFooter = `
Run \`keeper COMMAND --help\` for the options and examples of a command.
Run \`keeper help options\` for --endpoints, --site, --output, TLS and exit codes.`

/** The last line of the help of every command. */
export const globalOptionsHint = '\nGlobal options, such as --endpoints and --output: keeper help options'

export const exitCodesHelp = `Exit codes: 0 done, 1 failed, 2 wrong usage, 3 invalid config,
4 conflict or held, 5 rejected by a process, 6 timed out.`

/** Makes the program's own help an overview: one line for each command, and no options. */
export const withOverview = (program: Command): Command =>
  program
    .helpCommand(false)
    .configureHelp({ formatHelp })
    .addHelpText('afterAll', ({ command }) => (command.parent ? globalOptionsHint : overviewFooter))

function formatHelp(command: Command, layout: Help): string {
  if (!command.parent) {
    layout.helpWidth = COLUMNS
    layout.visibleOptions = () => []
    layout.subcommandTerm = (subcommand) => subcommand.name()
  }
  return Help.prototype.formatHelp.call(layout, command, layout)
}

export function globalOptionsHelp(program: Command): string {
  const layout = program.createHelp()
  const width = layout.longestOptionTermLength(program, layout)
  const lines = layout
    .visibleOptions(program)
    .map((option) => layout.formatItem(layout.optionTerm(option), width, layout.optionDescription(option), layout))
  return ['Global options:', ...lines].join('\n')
}

/** The subcommands without the hidden one, and without the `help` that commander adds. */
export const visibleCommands = (command: Command): Command[] =>
  command
    .createHelp()
    .visibleCommands(command)
    .filter((subcommand) => command.commands.includes(subcommand))
