import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { isCommand, readBlocks, type Step, stepsOf } from './blocks.js'
import { contains, matches } from './compare.js'
import { testByFollowing } from './follow-page.js'
import { Follower } from './follower.js'
import { pages, tutorial } from './pages.js'

for (const page of pages) if (page !== tutorial) testByFollowing(page)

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
