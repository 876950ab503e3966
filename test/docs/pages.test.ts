/** Checks of the pages that run no command. */

import { existsSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { readBlocks, testsOf } from './blocks.js'
import { manual, markdownIn, pages, root, textOf, wordCount } from './pages.js'
import { untestedCommands } from './tested-blocks.js'

/** Pages for developers: they name files by their path from the root, from `keeper/src`, or from their own folder. */
const inside = ['keeper/src', 'sdk', 'agent', 'proto'].flatMap(markdownIn)
const others = ['ARCHITECTURE.md', 'CHANGELOG.md', 'SECURITY.md', ...markdownIn('docs'), ...markdownIn('examples')]

const withoutBlocks = (text: string) => text.replace(/^```.*?^```/gms, '')
const anchorsOf = (page: string) =>
  [...withoutBlocks(textOf(page)).matchAll(/^#+ (.*)$/gm)].map(([, title = '']) =>
    title
      .toLowerCase()
      .replace(/[^\w -]/g, '')
      .replaceAll(' ', '-'),
  )

test('a guide has at most 1,500 words', () => {
  const guides = manual.filter((page) => !page.startsWith('docs/reference/'))
  const long = guides.filter((page) => wordCount(textOf(page)) > 1_500)
  expect(long, 'move exact rules and rare cases to docs/reference/').toEqual([])
})

test('every README has text beside its headings', () => {
  const all = [...pages, ...inside, ...others, ...['test', 'scripts'].flatMap(markdownIn)]
  const readmes = all.filter((page) => basename(page) === 'README.md')
  expect(readmes.filter((page) => wordCount(textOf(page).replace(/^#.*/gm, '')) === 0)).toEqual([])
})

describe('the changelog', () => {
  const [, ...sections] = textOf('CHANGELOG.md').split(/^## /m)
  const releases = sections.map((notes) => ({ version: notes.split(/\s/)[0], notes }))

  test('begins with the version of package.json', () => {
    expect(releases[0].version).toBe(JSON.parse(textOf('package.json')).version)
  })

  test.each(releases)('has under 2,500 words for $version', ({ notes }) => {
    expect(wordCount(notes)).toBeLessThan(2_500)
  })

  test.each(releases)('begins $version with what a user must do or will notice', ({ notes }) => {
    expect(/^(?:#|- |\|).*/m.exec(notes)?.[0]).toMatch(/^### What you (?:must do|will notice)$/)
  })
})

test('no DETAILS.md keeps words outside the manual', () => {
  const details = [...inside, ...others, ...markdownIn('test')].filter((page) => page.endsWith('/DETAILS.md'))
  expect(details, 'facts for users belong in docs/reference/, reasons in the README of the module').toEqual([])
})

test('the index of the manual lists every page', () => {
  const index = textOf('docs/README.md')
  const unlisted = markdownIn('docs').filter((page) => !index.includes(`(${page.slice('docs/'.length)})`))
  expect(unlisted).toEqual(['docs/README.md'])
})

describe.each([...new Set([...pages, ...inside, ...others])])('%s', (page) => {
  const text = textOf(page)
  const folder = dirname(page)

  test('names existing source files only', () => {
    const named = [...text.matchAll(/`([\w.-]+(?:\/[\w.-]+)*\/?)`/g)].map(([, path = '']) => path)
    const files = named.filter(
      (path) => /\/.*\.(?:ts|mjs)$|^(?:keeper|sdk|proto|test|scripts)\//.test(path) && !/NAME/.test(path),
    )
    const isThere = (path: string) =>
      ['', 'keeper/src', 'sdk', 'sdk/src', folder].some((from) => existsSync(join(root, from, path)))
    expect(files.filter((path) => !isThere(path))).toEqual([])
  })

  test('links to existing files and headings only', () => {
    const prose = withoutBlocks(text).replace(/`[^`\n]*`/g, '')
    const links = [...prose.matchAll(/\]\((?!https?:)([^)\s]+)\)/g)].map(([, link = '']) => link)
    const isBroken = (link: string) => {
      const [path, anchor] = link.split('#')
      const target = path ? join(folder, path) : page
      return !existsSync(join(root, target)) || (anchor !== undefined && !anchorsOf(target).includes(anchor))
    }
    expect(links.filter(isBroken)).toEqual([])
  })
})

describe.each(pages)('%s', (page) => {
  test('names the test of each command that the follower does not run', () => {
    const text = textOf(page)
    const untested = readBlocks(text).flatMap((block) => {
      const files = testsOf(block)
      if (files.length === 0) return []
      const commands = untestedCommands(page, block.text, files.map(textOf).join('\n'))
      return commands.map((command) => `line ${block.line}: ${files} lacks ${command}`)
    })
    expect(untested, 'run the command in that test: blocksFor gives its text').toEqual([])
    const indented = text.split('\n').filter((line) => /^ +```|^ {4}(?:\$ )?(?:npx |npm |keeper |curl )/.test(line))
    expect(indented, 'put commands into a fenced block at the start of the line, so that they are run').toEqual([])
  })
})
