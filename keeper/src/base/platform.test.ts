import { join } from 'node:path'
import { expect, test } from 'vitest'
import { parseSignal } from '../cli/exec/child.js'
import { platformOf, readProc, syncFolder, withSlashes } from './platform.js'

const [linux, macOS, windows] = [platformOf('linux'), platformOf('darwin'), platformOf('win32')]

test('Windows opens no folder to sync it, and other systems report a failed sync', async () => {
  const missing = join(import.meta.dirname, 'missing')
  await expect(syncFolder(missing, windows)).resolves.toBeUndefined()
  for (const on of [linux, macOS]) await expect(syncFolder(missing, on)).rejects.toMatchObject({ code: 'ENOENT' })
})

test('a backslash separates the parts of a path on Windows only', () => {
  expect(withSlashes('push\\room.yaml', windows)).toBe('push/room.yaml')
  expect(withSlashes('push\\room.yaml', macOS)).toBe('push\\room.yaml')
})

test.runIf(process.platform === 'linux')('only Linux reads /proc', () => {
  expect(readProc('self/limits', linux)).toContain('Max open files')
  for (const on of [macOS, windows]) expect(readProc('self/limits', on)).toBeUndefined()
})

test('Windows refuses --signal, because a signal would end the command', () => {
  expect(parseSignal('HUP', macOS)).toBe('SIGHUP')
  expect(parseSignal('none', windows)).toBeUndefined()
  expect(() => parseSignal('HUP', windows)).toThrow('Windows has no signals')
})
