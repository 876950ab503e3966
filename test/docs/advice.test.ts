/** Messages and help texts advise only commands and options that exist and are not hidden. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Command } from 'commander'
import { expect, test } from 'vitest'
import { visibleCommands } from '../../keeper/src/cli/help.js'
import { createProgram } from '../../keeper/src/cli/program.js'

const root = join(import.meta.dirname, '../..')
const program = await createProgram({})

/** `keeper` and the rest of its command line. After an article or an adjective, "keeper" is the noun. */
const commandLine =
  /(?<![\w@/.$-])(?<!\b(?:an?|the|this|that|no|each|every|any|one|another|older|newer) )(`?)keeper ([a-z](?:(?! -- | {2}|\\n|[,.:] |\bkeeper )[^`'·|&;#()])*)/gi

/** Not advice: a log line of the SDK. */
const exceptions = ['core/config-set.ts: `keeper refuses config']

/** The wrong advice in source text. */
function wrongAdvice(source: string): string[] {
  const text = source
    .replace(/^\s*(?:\/\/|\/?\*).*$/gm, '')
    .replaceAll('\\`', '`')
    .replace(/\['keeper', [^\]]*\]/g, (list) => `\`${list.replace(/[[\]',]/g, '')}\``)
    .replace(/\$\{[^{}]*\}/g, 'VALUE')
    .replaceAll('${', ' ')
  return text
    .split('\n')
    .flatMap((line) => [...line.matchAll(commandLine)])
    .filter(([all, quote, rest = '']) => all.includes('keeper') && !isValid(rest.trim().split(' '), quote !== ''))
    .map(([all]) => all.trim())
}

function isValid(words: readonly string[], isQuoted: boolean): boolean {
  const options = words.flatMap((word) => /^--[a-z-]+/.exec(word) ?? [])
  const [name = ''] = words
  if (/[A-Z]/.test(name)) return true
  // An unknown word without quotes or options is prose.
  if (!program.commands.some((command) => command.name() === name)) return !isQuoted && options.length === 0
  const path = [program]
  for (const word of words) {
    const command = path.at(-1) as Command
    const next = visibleCommands(command).find((one) => one.name() === word)
    if (next) path.push(next)
    else if (word === 'VALUE' && command.commands.length > 0) path.push(...visibleCommands(command))
    else if (command.commands.length > 0 && command.registeredArguments.length === 0 && /^[a-z]/.test(word))
      return false
    if (!next) break
  }
  const known = path.flatMap((command) => command.createHelp().visibleOptions(command)).map(({ long }) => long)
  return options.every((option) => known.includes(option))
}

test.each([
  'see `keeper compact`',
  'see `keeper instances`',
  'start it, or keeper host forget h7',
  'keeper apply ./config --selector zone=bj',
  'keeper member add n4 --voter',
  "['keeper', 'kv', 'del']",
])('the check finds the wrong advice in: %s', (text) => {
  expect(wrongAdvice(text)).toHaveLength(1)
})

test.each(['keeper/src', 'agent/src', 'sdk/src', 'sdk/go'])(
  'the strings of %s advise only visible commands',
  (folder) => {
    const files = readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).filter(
      (file) => /\.(tsx?|go|json)$/.test(file) && !/[._]test\./.test(file),
    )
    expect(files.length).toBeGreaterThan(0)
    const found = files.flatMap((file) =>
      wrongAdvice(readFileSync(join(root, folder, file), 'utf8')).map((advice) => `${file}: ${advice}`),
    )
    expect(found.filter((one) => !exceptions.some((known) => one.startsWith(known)))).toEqual([])
  },
)
