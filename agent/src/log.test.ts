import { appendFileSync, closeSync, mkdtempSync, openSync, readdirSync, rmSync, writeSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { Log } from './log.js'

let folder
let log
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'keeper-log-'))
  log = new Log(join(folder, 'log'))
})
afterEach(() => rmSync(folder, { recursive: true }))

async function read(lines, from = '') {
  let [text, page] = ['', { cursor: from, more: true }]
  while (page.more) {
    page = await log.read({ lines, cursor: page.cursor })
    text += Buffer.from(page.base64, 'base64')
  }
  return { text, cursor: page.cursor }
}

test.each([
  ['appends', 'a'],
  ['opened the file itself', 'w'],
])('a follower gets each line once across rotations, from a program that %s', async (_name, flags) => {
  const output = openSync(join(folder, 'log'), flags)
  let [written, seen] = ['', await read(0)]
  for (let round = 1; round <= 9; round++) {
    const text = `round ${round}\n`.repeat(25_001)
    written += text
    writeSync(output, text)
    await log.trim({ size: 300_000, keep: 2 })
    if (round % 3 > 0) continue
    const next = await read(0, seen.cursor)
    seen = { ...next, text: seen.text + next.text }
  }
  closeSync(output)
  expect(seen.text === written).toBe(true)
  expect(readdirSync(folder)).toEqual(['log', 'log.1', 'log.2'])
})

test('the last lines reach back into rotated files', async () => {
  appendFileSync(join(folder, 'log'), 'a\nb\n')
  await log.trim({ size: 0 })
  appendFileSync(join(folder, 'log'), 'c\n')
  const texts = await Promise.all([0, 1, 2, 100].map(async (lines) => (await read(lines)).text))
  expect(texts).toEqual(['', 'c\n', 'b\nc\n', 'a\nb\nc\n'])
})
