import { Mask } from '@keeper/agent/mask'
import { expect, test } from 'vitest'
import { KeeperError } from '../../base/errors.js'
import { systemRandom } from '../../base/random.js'
import { newSealingKey, readSealingKeys } from '../../base/sealing.js'
import { readLogPage } from './logs.js'

const keys = readSealingKeys(newSealingKey(systemRandom), systemRandom)

/** An agent that gives these pages. Its cursor is the number of the next one. */
const sourceOf = (pages: string[], masking = new Mask(['long-password'])) => ({
  host: 'h1',
  path: 'push/room/room-0',
  keys,
  read: async (cursor: string) => ({
    masking,
    page: { base64: btoa(pages[Number(cursor)]), cursor: String(Number(cursor) + 1), more: true },
  }),
})

test.each([
  ['across pages', ['a lo', '', 'ng-pass', 'word b\n']],
  ['that the agent overwrote between two pages', ['a long-pass', '\x7f b\n']],
])('a secret %s shows in no page and no cursor', async (_how, pages) => {
  let [text, cursor] = ['', '']
  for (const _ of pages) {
    const page = await readLogPage(sourceOf(pages), cursor)
    ;[text, cursor] = [text + page.text, page.cursor]
    expect(cursor).not.toContain(btoa('long-pass'))
  }
  expect(text).toBe('a *** b\n')
})

test('a client cannot begin a page inside a secret by a cursor of its own', async () => {
  const page = await readLogPage(sourceOf(['a l', 'ong-password\n']), 'h1/1')
  expect(page.text.toString()).toBe('a ')
})

test('a keeper that cannot open a secret of the process shows no log', async () => {
  const source = sourceOf(['long-password'], new KeeperError('E_SECRET_KEY', 'no key'))
  await expect(readLogPage(source, '')).rejects.toMatchObject({ code: 'E_SECRET_KEY' })
})
