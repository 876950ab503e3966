/** A test file's ending says how it runs, and `table.ts` says in which suite. */

import { join } from 'node:path'
import { globSync } from 'tinyglobby'

export const root: string = join(import.meta.dirname, '../..')

const anywhere = '{proto,keeper,sdk,agent,test,examples}/**/*'
export const testFiles: string = `${anywhere}.test.ts`

/** They take several seconds of CPU, or need more than Node and git. */
export const longFiles: string = `${anywhere}.long.test.ts`

/**
 * Long tests with short real deadlines, or with dozens of busy processes. They run last, one file at a time. Linux shares
 * the CPU among sessions, and each deployed program has its own, so another file would starve beside them.
 */
export const aloneFiles: string = `${anywhere}.alone.test.ts`

/** The patterns of both kinds of long files, from patterns without an ending. */
export const long = (...stems: string[]): string[] => stems.map((stem) => `${stem}.{long,alone}.test.ts`)

export const isLongFile = (file: string): boolean => /\.(?:long|alone)\.test\.ts$/.test(file)

/** The paths from the root that match. A pattern that starts with `!` takes files away. */
export const filesOf = ({ files = [] }: { readonly files?: readonly string[] }): string[] =>
  files.length > 0 ? globSync(files, { cwd: root, ignore: ['**/node_modules/**', '**/dist/**'] }).sort() : []
