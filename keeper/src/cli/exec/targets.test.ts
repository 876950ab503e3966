import {
  chmod,
  chown,
  lchown,
  link,
  mkdtemp,
  readdir,
  readFile,
  readlink,
  rm,
  stat,
  symlink,
  writeFile,
} from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { isPosix } from '../../../../test/harness/system.js'
import { claimTargets, parseTargets, writeAll } from './targets.js'

let folder: string
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'keeper-render-'))
})
afterEach(() => rm(folder, { recursive: true, force: true }))

const target = (text: string) => parseTargets([text])[0] ?? expect.unreachable()

test('a target names a config, perhaps a part of it, and a file', () => {
  expect(parseTargets(['push/room=/a.json', 'push/room#/redis/addr=/b=c'])).toEqual([
    { name: 'push/room', pointer: '', file: resolve('/a.json') },
    { name: 'push/room', pointer: '/redis/addr', file: resolve('/b=c') },
  ])
})

test.each(['push/room', '=x', 'push/room=', 'push/room#redis=x'])('%j is wrong usage', (text) => {
  expect(() => parseTargets([text])).toThrow(expect.objectContaining({ code: 'E_INVALID_ARGUMENT' }))
})

test('one file cannot show two configs', () => {
  expect(() => parseTargets(['a=/x/../y', 'b=/y'])).toThrow(expect.objectContaining({ code: 'E_INVALID_ARGUMENT' }))
})

test.runIf(isPosix).each([
  ['no/room.json', 'its folder does not exist'],
  ['file/room.json', 'its folder is a file'],
  ['.', 'it is a folder'],
  ['circle', 'its links form a loop'],
])('%s is refused before anything starts: %s', async (file, why) => {
  await writeFile(join(folder, 'file'), '')
  await symlink('circle', join(folder, 'circle'))
  await expect(claimTargets(parseTargets([`a=${folder}/${file}`]))).rejects.toMatchObject({
    code: 'E_RENDER_TARGET',
    message: expect.stringContaining(why),
  })
})

test('a file has one `keeper exec` at a time', async () => {
  const claim = () => claimTargets([target(`a=${folder}/one-owner.json`)])
  const [lock] = await claim()
  await expect(claim()).rejects.toThrow('another agent or `keeper exec` renders it')
  lock.close()
  expect(await claim()).toHaveLength(1)
})

test('a folder that can be written to is left as it was', async () => {
  await claimTargets([target(`a=${folder}/room.json`)])
  expect(await readdir(folder)).toEqual([])
})

test.runIf(isPosix)(
  'a file that holds secrets is its user’s alone, or what was asked for, and never everybody’s',
  async () => {
    const [fresh, asked, old] = ['fresh', 'asked', 'old'].map((name) => join(folder, name)) as [string, string, string]
    const ofGroup = join(folder, 'of-group')
    await writeFile(old, 'before', { mode: 0o644 })
    await writeFile(ofGroup, 'before', { mode: 0o640 })
    await writeAll(
      [fresh, old, ofGroup].map((file) => ({ file, text: 'x', isSecret: true })),
      0o644,
    )
    await writeAll([{ file: asked, text: 'x', isSecret: true }], 0o664)
    const modes = await Promise.all([fresh, asked, old, ofGroup].map(async (file) => (await stat(file)).mode & 0o777))
    expect(modes).toEqual([0o600, 0o660, 0o600, 0o640])
  },
)

test.runIf(isPosix)('a new file gets the mode, an old one keeps its own', async () => {
  const [old, fresh] = [join(folder, 'old'), join(folder, 'fresh')]
  await writeFile(old, 'before')
  await chmod(old, 0o600)
  await writeAll(
    [old, fresh].map((file) => ({ file, text: 'after' })),
    0o664,
  )
  expect([(await stat(old)).mode & 0o777, (await stat(fresh)).mode & 0o777]).toEqual([0o600, 0o664])
  expect(await readFile(old, 'utf8')).toBe('after')
})

test('when one file cannot be written none is changed, and nothing is left beside them', async () => {
  const [one, gone] = [join(folder, 'one'), join(folder, 'gone/two')]
  await writeFile(one, 'before')
  const writing = writeAll(
    [one, gone].map((file) => ({ file, text: 'after' })),
    0o644,
  )
  await expect(writing).rejects.toMatchObject({ code: 'E_RENDER_TARGET' })
  expect([await readFile(one, 'utf8'), await readdir(folder)]).toEqual(['before', ['one']])
})

test.runIf(isPosix)('symbolic and hard links stay links, and their file gets the text', async () => {
  const [real, soft, hard] = [join(folder, 'real'), join(folder, 'soft'), join(folder, 'hard')]
  await symlink('real', soft)
  await writeAll([{ file: soft, text: 'the first' }], 0o644)
  await link(real, hard)
  await writeAll([{ file: soft, text: 'second' }], 0o644)
  expect([await readlink(soft), await readFile(hard, 'utf8')]).toEqual(['real', 'second'])
  expect(await readdir(folder)).toHaveLength(3)
})

test.runIf(process.geteuid?.() === 0)(
  'root keeps the owner of a file, and follows no link of a third user',
  async () => {
    const [file, soft] = [join(folder, 'real'), join(folder, 'soft')]
    await writeFile(file, 'before')
    await chown(file, 1234, 2345)
    await writeAll([{ file, text: 'after' }], 0o644)
    expect(await stat(file)).toMatchObject({ uid: 1234, gid: 2345, size: 5 })
    await symlink('real', soft)
    await lchown(soft, 999, 999)
    await expect(writeAll([{ file: soft, text: '' }], 0o644)).rejects.toThrow('who does not own')
  },
)

test('the drafts of a killed keeper exec are removed, and those of a running one stay', async () => {
  const drafts = [2 ** 30, process.pid, process.ppid].map((pid) => `.app.json.keeper-${pid}-0123456789ab.json`)
  for (const name of [...drafts, '.app.json.swp']) await writeFile(join(folder, name), 'secret')
  await claimTargets([target(`push/room=${join(folder, 'app.json')}`)])
  expect((await readdir(folder)).sort()).toEqual([drafts[2], '.app.json.swp'])
})
