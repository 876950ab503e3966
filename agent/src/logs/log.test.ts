import { closeSync, mkdtempSync, openSync, readdirSync, rmSync, statSync, writeSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { Log } from './log.js'

let folder
let log
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'keeper-log-'))
  log = new Log(folder)
})
afterEach(() => rmSync(folder, { recursive: true }))

async function read(lines, from = '') {
  let [text, page] = ['', { cursor: from, more: true }]
  while (page.more) {
    page = await log.read({ lines, cursor: page.cursor })
    text += page.text
  }
  return { text, cursor: page.cursor }
}

const logs = () => readdirSync(folder).filter((name) => name.startsWith('log'))

test('a follower gets each line once while the relay rotates, also from the next agent', async () => {
  const { output, relay } = await log.open(process.getuid(), { size: 50_000, keep: 30 })
  const text = Array.from({ length: 100_000 }, (_, at) => `${at}\n`).join('')
  let seen = await read(0)
  const written = writeFile(join(folder, 'output'), text).finally(() => closeSync(output))
  while (seen.text.length < text.length) {
    await new Promise(setImmediate)
    log = new Log(folder)
    const next = await read(0, seen.cursor)
    seen = { ...next, text: seen.text + next.text }
  }
  await written
  await log.end({ relay })
  expect(seen.text === text).toBe(true)
  expect(logs().length).toBeGreaterThan(9)
  for (const name of logs()) expect(statSync(join(folder, name)).size).toBeLessThan(60_000)
})

test('the relay keeps so many older files, and the last lines reach back into them', async () => {
  const { output, relay } = await log.open(process.getuid(), { size: 1_000, keep: 2 })
  const lines = Array.from({ length: 2_000 }, (_, at) => `${at}\n`)
  writeSync(output, lines.join(''))
  closeSync(output)
  await log.end({ relay })
  expect(logs()).toEqual(['log', 'log.1', 'log.2'])
  for (const count of [1, 2, 350]) expect((await read(count)).text).toBe(lines.slice(-count).join(''))
  expect((await read(0)).text).toBe('')
})

test('the relay goes on after many short writes', async () => {
  const { output, relay } = await log.open(process.getuid(), { size: 1_000 })
  for (let line = 0; line < 40; line++) {
    writeSync(output, `${line}\n`)
    await expect.poll(async () => (await read(1)).text, { interval: 1, timeout: 10_000 }).toBe(`${line}\n`)
  }
  closeSync(output)
  await log.end({ relay })
})

test('a line of the agent never lands inside a line of the program', async () => {
  const { output, relay } = await log.open(process.getuid())
  log.begin('first')
  writeSync(output, 'one ')
  log.note('second')
  writeSync(output, 'line')
  closeSync(output)
  await log.end({ relay })
  expect((await read(10)).text.replace(/^\S+Z /gm, '')).toBe('keeper: first\none line\nkeeper: second\n')
})

test('a line that was held back is written once the program is quiet', async () => {
  const { output, relay } = await log.open(process.getuid())
  log.begin()
  log.note('held')
  writeSync(output, 'serving\n')
  const tended = async () => {
    await log.tend({ started: { parent: relay, relay } })
    return (await read(10)).text.replace(/^\S+Z /gm, '')
  }
  await expect.poll(tended, { timeout: 5_000 }).toBe('serving\nkeeper: held\n')
  closeSync(output)
  await log.end({ relay })
  expect((await read(10)).text.match(/held/g)).toHaveLength(1)
})

test('a log that was truncated under its writer is read from the end of its hole', async () => {
  const output = openSync(join(folder, 'log'), 'w')
  writeSync(output, 'a\nb\n', 10_000_000)
  closeSync(output)
  expect((await read(10)).text).toBe('a\nb\n')
})
