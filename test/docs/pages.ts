/** The Markdown pages of the repository, by their paths from its root. */

import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { withSlashes } from '../../keeper/src/base/platform.js'

export const root: string = join(import.meta.dirname, '../..')

export const textOf = (path: string): string => readFileSync(join(root, path), 'utf8')

export const wordCount = (text: string): number => text.match(/\S+/g)?.length ?? 0

export const markdownIn = (folder: string): string[] =>
  readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
    .map((path) => `${folder}/${withSlashes(path)}`)
    .filter((path) => path.endsWith('.md') && !/node_modules|\/dist\//.test(path))

const isGenerated = (page: string): boolean =>
  /^docs\/(?:reference\/(?:cli|errors|limits|role-file)|performance)\.md$/.test(page)

/** The manual, without its generated pages. */
export const manual: readonly string[] = markdownIn('docs').filter((page) => !isGenerated(page))

/** Pages whose commands are run. */
export const pages: readonly string[] = ['README.md', 'CONTRIBUTING.md', 'test/README.md', ...manual]

export const tutorial = 'docs/start/tutorial.md'
