import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { withSlashes } from '../../keeper/src/base/platform.js'
import { hasGo } from '../harness/go.js'
import { isCommand, readBlocks, type Step, stepsOf, testedBy } from './blocks.js'
import { contains, matches } from './compare.js'
import { Follower } from './follower.js'
import { untestedWords } from './tested-blocks.js'

const root = join(import.meta.dirname, '../..')
const servers = ['/usr/sbin/nginx', '/usr/sbin/haproxy']
const textOf = (page: string) => readFileSync(join(root, page), 'utf8')
const markdownIn = (folder: string) =>
  readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
    .map((path) => `${folder}/${withSlashes(path)}`)
    .filter((path) => path.endsWith('.md') && !/node_modules|\/dist\//.test(path))

const isGenerated = (page: string) =>
  /^docs\/(?:reference\/(?:cli|errors|limits|role-file)|performance)\.md$/.test(page)
const manual = markdownIn('docs').filter((page) => !isGenerated(page))
/** Pages whose commands are run. */
const pages = ['README.md', 'CONTRIBUTING.md', 'test/README.md', ...manual]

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

test('a guide has at most 1,500 words, and all guides together at most 25,000', () => {
  const guides = manual.filter((page) => !page.startsWith('docs/reference/'))
  const wordsOf = (page: string) => textOf(page).split(/\s+/)
  const long = guides.filter((page) => wordsOf(page).length > 1_500)
  expect(long, 'move exact rules and rare cases to docs/reference/').toEqual([])
  expect(guides.flatMap(wordsOf).length).toBeLessThanOrEqual(25_000)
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
  const steps = stepsOf(textOf(page))

  test('names the test of each command that does not run here', () => {
    const text = textOf(page)
    const untested = readBlocks(text).flatMap((block) => {
      const file = testedBy(block)
      return file
        ? untestedWords(page, block, file.split(',').map(textOf).join('\n')).map(
            (word) => `line ${block.line}: ${file} lacks ${word}`,
          )
        : []
    })
    expect(untested, 'run the command in that test: blocksFor gives its text').toEqual([])
    const indented = text.split('\n').filter((line) => /^ +```|^ {4}(?:\$ )?(?:npx |npm |keeper |curl )/.test(line))
    expect(indented, 'put commands into a fenced block at the start of the line, so that they are run').toEqual([])
  })

  if (steps.length === 0) return
  const needsGo = steps.some((step) => step.kind === 'file' && step.path.endsWith('.go'))
  const needed = servers.filter((one) => steps.some((step) => step.kind === 'file' && step.text.includes(one)))
  test.skipIf((needsGo && !hasGo) || !needed.every((one) => existsSync(one)))('does what it says', async () => {
    const follower = await Follower.begin()
    try {
      for (const step of steps) await follower.follow(step)
    } finally {
      await follower.close()
    }
  })
})

test('a block is untested if its test has a subcommand or an option only in a comment', () => {
  const block = { line: 1, language: 'console', info: [], text: '$ keeper kv get a --prefix  # --note\nits output' }
  expect(untestedWords('a.md', block, "// get --prefix\nrun('kv', 'put')")).toEqual(['get', '--prefix'])
  expect(untestedWords('a.md', block, "run('kv', 'get', key, '--prefix')")).toEqual([])
})

describe('the follower of pages', () => {
  let follower: Follower
  beforeAll(async () => {
    follower = await Follower.begin()
  })
  afterAll(() => follower.close())
  const follow = async (page: string) => {
    for (const step of stepsOf(page)) await follower.follow(step)
  }
  const console_ = (text: string, info = '') => `\`\`\`console ${info}\n${text}\n\`\`\`\n`

  test('saves files, runs commands in order, and compares their output', async () => {
    await follow(
      `\`\`\`yaml a/b.yaml\nx: 1\n\`\`\`\n${console_('$ cat a/b.yaml\nx: 1\n$ echo r12 done; \\\n  echo two\nr7 done\n…')}`,
    )
  })

  test('fails on other output, another exit code, and output that never comes', async () => {
    await expect(follow(console_('$ echo one\ntwo'))).rejects.toThrow(/the page shows ---\ntwo/)
    await expect(follow(console_('$ exit 3'))).rejects.toThrow(/the page says exit 0/)
    await follow(console_('$ exit 3', 'exit=3'))
    await expect(follow(console_('more', 'terminal=none'))).rejects.toThrow('nothing runs in terminal none')
  })

  test('watches a terminal while other commands run, and stops it with Ctrl-C', async () => {
    const start = console_('$ tail -F news 2> gone\n', 'terminal=one')
    await follow(`${start}${console_('$ echo hello > news')}${console_('hello\n^C', 'terminal=one')}`)
  })

  test('skips a block that is neither a file nor a command', () => {
    const steps: Step[] = stepsOf('```ts\nconst a = 1\n```\n```sh test=test/x.test.ts\nnpm start\n```\n')
    expect(steps).toEqual([])
    expect(readBlocks('```sh\nls\n```').every(isCommand)).toBe(true)
  })

  test('treats revisions, times and authors as equal, and nothing else', () => {
    expect(matches('r5 room  applied in 20 ms by ann@laptop', 'r123 room applied in 7 ms by root@vm')).toBe(true)
    expect(matches('a\n…\nz', 'a\nb\nc\nz')).toBe(true)
    expect(matches('a … z', 'a b z')).toBe(true)
    expect(matches('max 1', 'max 2')).toBe(false)
    expect(matches('a', 'a\nb')).toBe(false)
    expect(contains('b\nd', 'a\nb\nc\nd')).toBe(true)
    expect(contains('d\nb', 'a\nb\nc\nd')).toBe(false)
  })
})
