/** Blocks with `test=FILE` need more than an empty folder, so that test runs their commands. */

import { join } from 'node:path'
import { readBlocks, testsOf } from './blocks.js'
import { escapeRegExp } from './compare.js'
import { root, textOf } from './pages.js'

/** The texts of the blocks that `page` leaves to the test at the absolute path `testFile`. Throws if there are none. */
export function blocksFor(page: string, testFile: string): string[] {
  const own = readBlocks(textOf(page)).filter((block) => testsOf(block).some((file) => join(root, file) === testFile))
  if (own.length === 0) throw new Error(`${page} has no block for ${testFile}: mark one with test=FILE`)
  return own.map(({ text }) => text)
}

/** The arguments of each command in `blocks`, without the program. `own` replaces whole arguments by those of the test. */
export function argumentsOf(blocks: readonly string[], own: Readonly<Record<string, string>> = {}): string[][] {
  return blocks.flatMap(commandsOf).map((command) => {
    const [, ...args] = wordsOf(command)
    return args.map((word) => own[word] ?? word)
  })
}

/**
 * The commands of a block that the source of its test lacks. A test that takes its blocks from the page lacks none.
 * Comments and the titles of tests do not count.
 */
export function untestedCommands(page: string, block: string, source: string): string[] {
  const code = source
    .replace(/^\s*(?:\/?\*|#).*|(?:^|\s)\/\/.*/gm, '')
    .replace(/\b(?:test|describe)(?:\.\w+\(.*?\))?\(\s*(['"`]).*?\1/g, '')
  if (code.includes(`blocksFor('${page}', import.meta.filename)`)) return []
  return commandsOf(block).filter((command) => !asText(command).test(code) && !asList(command).test(code))
}

/** Matches the command in a string or a script, without further arguments. */
const asText = (command: string): RegExp => new RegExp(`(?<![\\w-])${escapeRegExp(command)} *(?:$|['"\`;&|,)])`, 'm')

/** Matches the command as a whole list of strings. The harness adds the program `keeper` by itself. */
function asList(command: string): RegExp {
  const strings = wordsOf(command.replace(/^keeper /, '')).map((word) => `'${escapeRegExp(word)}'`)
  return new RegExp(`[([]\\s*${strings.join(',\\s*')},?\\s*[)\\]]`)
}

/** In a block with prompts, the other lines are output. */
function commandsOf(block: string): string[] {
  const lines = block.replace(/ *\\\n */g, ' ').split('\n')
  const prompts = lines.filter((line) => line.startsWith('$ '))
  return (prompts.length > 0 ? prompts : lines)
    .flatMap((line) => line.replace(/^\$ |(?:^|\s)#.*/g, '').split('&&'))
    .map((command) => command.trim())
    .filter(Boolean)
}

const wordsOf = (command: string): string[] =>
  Array.from(command.matchAll(/(["'])(.*?)\1|\S+/g), ([word, , quoted]) => quoted ?? word)
