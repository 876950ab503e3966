/** Blocks with `test=FILE` need more than an empty folder, so that test runs their commands. */

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { type Block, readBlocks, testedBy } from './blocks.js'

const root = join(import.meta.dirname, '../..')

/** The texts of the blocks that `page` leaves to the test at the absolute path `testFile`. Throws if there are none. */
export function blocksFor(page: string, testFile: string): string[] {
  const blocks = readBlocks(readFileSync(join(root, page), 'utf8'))
  const own = blocks.filter((block) => join(root, testedBy(block) ?? '') === testFile)
  if (own.length === 0) throw new Error(`${page} has no block for ${testFile}: mark one with test=FILE`)
  return own.map(({ text }) => text)
}

/**
 * The programs, subcommands and options of a block that the code of its test lacks. A test that takes its commands
 * from the page lacks none.
 */
export function untestedWords(page: string, block: Block, source: string): string[] {
  const code = source.replace(/^\s*(?:\/\/|\/?\*|#|import ).*$/gm, '')
  if (code.includes(`blocksFor('${page}'`)) return []
  const lines = block.text.replaceAll('\\\n', ' ').split('\n')
  const typed = block.language === 'console' ? lines.filter((line) => line.startsWith('$ ')) : lines
  const commands = typed.flatMap((line) => line.replace(/^\$ |(?:^|\s)#.*/g, '').split('&&'))
  const known = new Set([...(code.match(/[\w-]+/g) ?? []), 'keeper', 'node'])
  return commands.flatMap(wordsOf).filter((word) => !known.has(word))
}

function wordsOf(command: string): string[] {
  const words = command.trim().split(/\s+/)
  // A test runs in a clone, and chooses its own folder.
  if (/^\s*(?:cd|git clone) /.test(command)) return []
  return words.filter((word, at) => /^--[\w-]+$/.test(word) || (at < 3 && /^[a-z][a-z-]*$/.test(word)))
}
