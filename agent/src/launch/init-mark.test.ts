import * as fs from 'node:fs'
import { tmpdir, userInfo } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { limits } from '../limits.js'
import { DataFolders } from '../state/data.js'

const path = 'shop/db/db-0'
let [parent, data, markFile] = ['', '', '']
let folders
let mark

beforeEach(async () => {
  parent = fs.mkdtempSync(join(tmpdir(), 'keeper-init-'))
  folders = new DataFolders(parent)
  data = await folders.open(path, userInfo())
  mark = folders.markOf(path)
  markFile = join(parent, '_init/shop,db,db-0/mark.json')
})
afterEach(async () => {
  await folders.sweep()
  fs.rmSync(parent, { recursive: true, force: true, maxRetries: 5 })
})

const put = (name, text = '') => fs.writeFileSync(join(data, name), text)
const editMark = (more) =>
  fs.writeFileSync(markFile, JSON.stringify({ ...JSON.parse(fs.readFileSync(markFile)), ...more }))
const leftovers = () => fs.readdirSync(join(markFile, '..')).filter((name) => name.startsWith('failed-'))

test('an init that leaves its folder empty succeeds once, and again for a new folder', async () => {
  const renewals = [() => folders.remove(path), () => fs.rmdirSync(data), () => fs.renameSync(data, `${parent}/old`)]
  for (const [at, renew] of renewals.entries()) {
    expect(await mark.isDue([])).toBe(true)
    await mark.begin([])
    expect([await mark.succeed(), await mark.isDue([]), fs.readdirSync(data)]).toEqual([true, false, []])
    expect(await folders.list()).toEqual([path])
    await renew()
    // The last folder is made by an operator.
    if (at === 2) fs.mkdirSync(data)
    await folders.open(path, userInfo())
  }
  expect(await mark.isDue([])).toBe(true)
})

test('rendered files and lost+found are no data, but any other file is', async () => {
  fs.mkdirSync(join(data, 'lost+found'))
  put('db.conf')
  expect(await mark.isDue(['db.conf'])).toBe(true)
  await mark.begin(['db.conf'])
  expect([fs.readdirSync(data), await mark.settle()]).toEqual([['lost+found'], undefined])
  put('.rows')
  expect(await mark.isDue(['db.conf'])).toBe(false)
  fs.rmSync(join(data, '.rows'))
  expect(await mark.isDue(['db.conf'])).toBe(false)
})

test('only a leftover with the same names and sizes replaces another, up to a limit', async () => {
  for (const size of [0, 0, ...Array(limits.initLeftoversMax).keys()]) {
    await mark.begin([])
    put('rows', 'x'.repeat(size))
    expect(fs.statSync(join(await mark.settle(), 'rows')).size).toBe(size)
    expect([leftovers().length, await mark.isDue([])]).toEqual([size + 1, true])
  }
  await expect(mark.begin([])).rejects.toThrow(/20 different leftovers: delete .*failed-\*/)
})

test('after a reboot, exit code 0 does not count, and the files move aside', async () => {
  await mark.begin([])
  put('half')
  editMark({ bootId: 'an earlier one' })
  expect(await mark.succeed()).toBe(false)
  expect(fs.readdirSync(await mark.settle({}))).toEqual(['half'])
  expect(await mark.isDue([])).toBe(true)
})

test('files that came after the end of an unwatched init are data', async () => {
  await mark.begin([])
  editMark({ wallMs: Date.now() - 20_000 })
  put('restored')
  expect(await mark.settle({ endedWallMs: Date.now() - 10_000 })).toBeUndefined()
  expect([await mark.isDue([]), fs.readdirSync(data)]).toEqual([false, ['restored']])
})

test('a folder with files of both kinds stays as it is, until an operator decides', async () => {
  await mark.begin([])
  put('half')
  const endedWallMs = Date.now()
  const age = () => (put('restored', 'rows') ?? fs.statSync(join(data, 'restored')).ctimeMs) - endedWallMs
  await expect.poll(age, { timeout: 10_000 }).toBeGreaterThan(limits.fileTimeSlackMs)
  for (const unwatched of [{ endedWallMs }, {}]) await expect(mark.settle(unwatched)).rejects.toThrow(markFile)
  fs.rmSync(markFile)
  expect([await mark.settle({}), await mark.isDue([])]).toEqual([undefined, false])
  expect(fs.readdirSync(data)).toEqual(['half', 'restored'])
})

test.skipIf(!fs.existsSync('/dev/shm'))(
  'a leftover moves from a folder on another disk',
  async ({ onTestFinished }) => {
    const other = fs.mkdtempSync('/dev/shm/keeper-init-')
    onTestFinished(() => fs.rmSync(other, { recursive: true }))
    fs.rmdirSync(data)
    fs.symlinkSync(other, data)
    await mark.begin([])
    put('half')
    // While that disk is away, the mark stays.
    fs.renameSync(other, `${other}.away`)
    const refused = await Promise.allSettled([folders.open(path, userInfo()), mark.settle({})])
    fs.renameSync(`${other}.away`, other)
    expect(refused.map(({ status }) => status)).toEqual(['rejected', 'rejected'])
    expect([fs.readdirSync(await mark.settle()), fs.readdirSync(other)]).toEqual([['half'], []])
  },
)

test('a damaged mark says what to do', async () => {
  await mark.begin([])
  fs.writeFileSync(markFile, '{')
  await expect(mark.settle({})).rejects.toThrow('is damaged: delete it')
})
