import { mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { delay, systemClock } from '../../base/clock.js'
import { FolderWatch } from './folder-watch.js'
import { DirectoryReader } from './read-tree.js'

let dir: string
const onEvent = vi.fn()
const folders = new FolderWatch({ onEvent, onError: (error) => expect.unreachable(String(error)) })
beforeEach(() => {
  dir = realpathSync.native(mkdtempSync(join(tmpdir(), 'keeper-folder-')))
})
afterEach(() => {
  folders.close()
  rmSync(dir, { recursive: true })
})

test('a change while the watch starts is in the reading, and a later one is an event', async () => {
  const follow = async (path: string, real: string, id: string): Promise<void> => {
    await delay(systemClock, 50)
    writeFileSync(join(dir, 'early.yaml'), '')
    await folders.follow(path, real, id)
  }
  const { tree } = await new DirectoryReader(dir, { follow, done() {} }).read()
  writeFileSync(join(dir, 'late.yaml'), '')
  expect(tree.files.map(({ path }) => path)).toEqual(['early.yaml'])
  await vi.waitFor(() => expect(onEvent).toHaveBeenCalledWith('rename', 'late.yaml'), 10_000)
})

test('a folder that is gone, or is dropped while its watch starts, does not block the reader', async () => {
  const waits = [folders.follow('gone', join(dir, 'gone'), '1'), folders.follow('push', dir, '2')]
  expect(folders.drop('push')).toBe(true)
  await expect(Promise.all(waits)).resolves.toHaveLength(2)
})
