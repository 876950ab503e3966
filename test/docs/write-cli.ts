/** Writes docs/reference/cli.md from the help of every command. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Command } from 'commander'
import { exitCodesHelp, globalOptionsHelp, globalOptionsHint, visibleCommands } from '../../keeper/src/cli/help.js'
import { createProgram } from '../../keeper/src/cli/program.js'

export const cliPath = join(import.meta.dirname, '../../docs/reference/cli.md')

const intro = `# Commands

This page holds the output of \`keeper COMMAND --help\` for every command. Every command also takes the
[global options](#global-options). Written by \`npm run docs\`.

${exitCodesHelp}
[errors.md](errors.md) lists the errors behind them.
`

export async function cliReference(): Promise<string> {
  const program = await createProgram({})
  const commands = visibleCommands(program)
  const groups = [...new Set(commands.map((command) => command.helpGroup()))].map((heading) => ({
    title: heading.replace(/:$/, ''),
    members: commands.filter((command) => command.helpGroup() === heading),
  }))
  const index = groups.map(({ title, members }) => `\n| ${title} | |\n|---|---|\n${members.map(indexRow).join('')}`)
  const sections = groups.map(
    ({ title, members }) => `\n## ${title}\n${members.flatMap(withSubcommands).map(section).join('')}`,
  )
  return [intro, ...index, ...sections, `\n## Global options\n\n${fenced(globalOptionsHelp(program))}`].join('')
}

const indexRow = (command: Command): string =>
  `| [\`${command.name()}\`](#keeper-${command.name()}) | ${command.summary()} |\n`

const section = (command: Command): string => `\n### ${nameOf(command)}\n\n${fenced(helpOf(command))}`

const fenced = (text: string): string => `\`\`\`text\n${text.trim()}\n\`\`\`\n`

const withSubcommands = (command: Command): Command[] => [command, ...visibleCommands(command).flatMap(withSubcommands)]

function nameOf(command: Command): string {
  const { parent } = command
  return parent ? `${nameOf(parent)} ${command.name()}` : command.name()
}

/** The help as it is printed, with the examples, and without the hint at the global options. */
function helpOf(command: Command): string {
  let text = ''
  command.configureOutput({
    writeOut: (part) => {
      text += part
    },
  })
  command.configureHelp({ helpWidth: 100 })
  command.outputHelp()
  return text.replace(globalOptionsHint, '')
}

if (process.argv[1] === import.meta.filename) writeFileSync(cliPath, await cliReference())
