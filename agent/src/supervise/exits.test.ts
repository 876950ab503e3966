import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { limits } from '../limits.js'
import { Log } from '../logs/log.js'
import { Mask } from '../secrets/mask.js'
import { folderOf } from '../state/state-file.js'
import { bounded, Exits } from './exits.js'

const SECRET = 'hunter2-is-the-secret'
const same = { ageMs: 5, host: 'h', version: '', planned: false, log: '', omittedBefore: 0 }
const exitOf = (pid, more = {}) => ({
  ...same,
  pid,
  wallMs: pid * 10_000,
  reason: `exit code 1 after ${pid} s`,
  ...more,
})

function newFolder() {
  const folder = mkdtempSync(join(tmpdir(), 'keeper-exits-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  return folder
}

test.each([
  ['one cause', (pid) => (pid > 30 ? { kind: 'signalled', signal: 'SIGABRT' } : { kind: 'exited', exitCode: 1 })],
  ['changing causes', (pid) => ({ kind: 'exited', exitCode: pid % 2 })],
])('a crash loop with %s keeps its first exit and its last, and counts the rest', (_what, causeOf) => {
  let exits = bounded([])
  for (let pid = 1; pid <= 300; pid++)
    exits = bounded([...exits, exitOf(pid, { cause: { ...causeOf(pid), ageMs: pid } })])
  expect(exits).toHaveLength(limits.storedExitsMax)
  expect(exits.map(({ pid }) => pid)).toEqual(expect.arrayContaining([1, 30, 31, 299, 300]))
  expect(exits.reduce((sum, { omittedBefore }) => sum + 1 + omittedBefore, 0)).toBe(300)
})

test('the next agent has each exit once, masks it when it learns the secrets, and removes it after a day', async () => {
  const [dataDir, path] = [newFolder(), 'a/b/c']
  const folder = folderOf(dataDir, path)
  mkdirSync(folder, { recursive: true })
  const first = new Exits(dataDir, expect.unreachable)
  first.add(path, exitOf(1, { log: `bad ${SECRET}` }))
  await first.flush()
  const next = new Exits(dataDir, expect.unreachable)
  next.add(path, exitOf(1))
  next.scrub(path, new Mask([SECRET]))
  await next.flush()
  expect(next.read(path)).toMatchObject([{ log: 'bad ***' }])
  expect(readFileSync(join(folder, 'exits.json'), 'utf8')).not.toContain(SECRET)
  expect([next.paths(limits.storedExitsMs), next.paths(2 * limits.storedExitsMs)]).toEqual([[path], []])
  await next.flush()
  expect(readdirSync(folder)).toEqual([])
})

test('the lines of an exit are its own, across a rotation and a line of 10 MB, and no cut shows a secret', () => {
  const folder = newFolder()
  writeFileSync(join(folder, 'log.1'), `earlier\nT keeper: started pid 7\nthe cause\n${'x'.repeat(495)}${SECRET}`)
  writeFileSync(join(folder, 'log'), `${'y'.repeat(1e7)}\nlast ${SECRET.slice(0, 12)}`)
  expect(new Log(folder).tail(7, new Mask([SECRET]))).toMatch(
    /^the cause\nx{495}\*{3}yy… \[\d+ characters\] …y{500}\nlast \*{3}$/,
  )
})
