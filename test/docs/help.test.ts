import type { Command } from 'commander'
import { expect, test } from 'vitest'
import { visibleCommands } from '../../keeper/src/cli/help.js'
import { completionScript } from '../../keeper/src/cli/input/completion.js'
import { createProgram } from '../../keeper/src/cli/program.js'
import { keeperCommand } from '../harness/command-line.js'

const program = await createProgram({})
const below = (command: Command): Command[] => visibleCommands(command).flatMap((one) => [one, ...below(one)])

test.each([40, 80, 200])('keeper --help has at most 80 lines of 80 columns in a terminal of %i columns', (columns) => {
  let text = ''
  program.configureOutput({
    getOutHelpWidth: () => columns,
    writeOut: (part) => {
      text += part
    },
  })
  program.outputHelp()
  const lines = text.trimEnd().split('\n')
  expect(lines.length).toBeLessThanOrEqual(80)
  expect(lines.filter((line) => line.length > 80)).toEqual([])
  for (const command of visibleCommands(program))
    expect(lines).toContain(`  ${command.name().padEnd(12)}${command.summary()}`)
})

test('every command is in a named group', () => {
  expect(visibleCommands(program).filter((command) => !/^[A-Z].+:$/.test(command.helpGroup()))).toEqual([])
  expect(program.helpInformation()).not.toContain('Commands:')
})

test('keeper help shows the overview, a command or the global options, and fails for an unknown topic', async () => {
  const help = (...topic: string[]) => keeperCommand(['help', ...topic])
  expect(await help()).toEqual(await keeperCommand(['--help']))
  expect(await help('secret', 'put')).toEqual(await keeperCommand(['secret', 'put', '--help']))
  expect(await help('options')).toMatchObject({ code: 0, stdout: expect.stringMatching(/--endpoints.*Exit codes/s) })
  expect(await help('aply')).toMatchObject({ code: 2, stdout: '' })
})

test('help and completion omit the command of install.sh', () => {
  expect(program.helpInformation() + completionScript(program, 'bash')).not.toContain('init-host')
})

test('every command with --out also takes -o, and every command that waits takes all three options', () => {
  for (const command of below(program)) {
    const flags = command.options.map(({ long }) => long)
    if (flags.includes('--out'))
      expect(
        command.options.map(({ short }) => short),
        command.name(),
      ).toContain('-o')
    if (flags.includes('--wait') || flags.includes('--no-wait'))
      expect(flags, command.name()).toEqual(expect.arrayContaining(['--wait', '--no-wait', '--timeout']))
  }
})
