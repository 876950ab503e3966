import { existsSync, mkdtempSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, test } from 'vitest'
import { isLinux } from '../../../test/harness/system.js'
import type { Saved } from '../state/saved-state.js'
import { noteWritten, removeSecretFiles } from './secret-files.js'

let folder: string
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'keeper-secret-files-'))
})
afterEach(() => rmSync(folder, { recursive: true }))

const instance = () => ({}) as Saved

function write(saved: Saved, name: string, isSecret = true) {
  const file = join(folder, name)
  writeFileSync(`${file}.new`, 'text')
  renameSync(`${file}.new`, file)
  noteWritten(saved, { file, text: 'text', isSecret }, statSync(file))
  return file
}

describe.runIf(isLinux)('an instance that leaves', () => {
  test('takes only the files that hold secrets with it', () => {
    const saved = instance()
    write(saved, 'was-secret')
    const files = [write(saved, 'key'), write(saved, 'plain', false), write(saved, 'was-secret', false)]
    rmSync(write(saved, 'gone'))
    expect(removeSecretFiles(saved, [])).toEqual([`removed ${files[0]}, because it holds secrets`])
    expect(files.map((file) => existsSync(file))).toEqual([false, true, true])
  })

  test('leaves a file that another writer has taken over with the same text', () => {
    const saved = instance()
    write(saved, 'key')
    const file = write(instance(), 'key')
    expect(removeSecretFiles(saved, [])).toEqual([expect.stringContaining(`${file} stays`)])
    expect(existsSync(file)).toBe(true)
  })

  test.each([0, 1])(
    'leaves a file that it has shared under 0.14.0 to the last instance, if writer %i goes first',
    (first) => {
      const both = [instance(), instance()]
      const [file = ''] = both.map((saved) => write(saved, 'key'))
      const [left = instance(), last = instance()] = first === 0 ? both : both.reverse()
      last.ownFiles = { [file]: 'key' }
      expect(removeSecretFiles(left, [last])).toEqual([])
      expect(existsSync(file)).toBe(true)
      last.ownFiles = {}
      removeSecretFiles(last, [])
      expect(existsSync(file)).toBe(false)
    },
  )
})
