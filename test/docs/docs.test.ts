import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { hasGo } from '../harness/go.js'
import { isCommand, readBlocks, type Step, stepsOf, testedBy } from './blocks.js'
import { contains, matches } from './compare.js'
import { Follower } from './follower.js'
import { untestedWords } from './tested-blocks.js'

const root = join(import.meta.dirname, '../..')
const pages = ['README.md', ...readdirSync(join(root, 'docs')).map((name) => `docs/${name}`)].filter(
  (name) => name.endsWith('.md') && !['docs/errors.md', 'docs/cli.md', 'docs/limits.md'].includes(name),
)
const textOf = (page: string) => readFileSync(join(root, page), 'utf8')

/** Pages for developers: they name files by their path from the root, from `keeper/src`, or from their own folder. */
const inside = ['keeper/src', 'sdk'].flatMap((folder) =>
  readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('README.md') && !path.includes('node_modules'))
    .map((path) => join(folder, path)),
)

describe.each([...pages, 'ARCHITECTURE.md', ...inside])('%s', (page) => {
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

  test('links to existing files only', () => {
    const prose = text.replace(/^```.*?^```/gms, '').replace(/`[^`\n]*`/g, '')
    const links = [...prose.matchAll(/\]\(([^)#\s]+)(?:#[^)]*)?\)/g)].map(([, link = '']) => link)
    expect(links.filter((link) => !/^https?:/.test(link) && !existsSync(join(root, folder, link)))).toEqual([])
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
  test.skipIf(needsGo && !hasGo)('does what it says', { timeout: 120_000 }, async () => {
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
