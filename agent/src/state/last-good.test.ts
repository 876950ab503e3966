import { mkdirSync, mkdtempSync, readdirSync, rmSync, utimesSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { thisMachine } from '../machine.js'
import { lastGoodFolder, noteJoined, removeOldFolders } from './last-good.js'
import { newState } from './state-file.js'

const program = (version: number) => ({ command: ['app', `${version}`] })
const times = { isJob: false, hasSlots: false, startMs: 1, stopMs: 1 }
const order = {
  path: 'a/b/c',
  want: 'run',
  generation: 2,
  program: program(1),
  revision: 1,
  why: '',
  ...times,
} as const

test('the folders of old versions are removed, and nothing else', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'keeper-last-good-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const saved = newState(order, 0)
  const folders = [1, 2, 3, 4, 5, 6, 7, 8].map((version) => {
    noteJoined(saved, program(version))
    return basename(lastGoodFolder(folder, 'state-app', program(version)))
  })
  for (const name of [...folders, 'work', 'log']) {
    mkdirSync(join(folder, name))
    utimesSync(join(folder, name), 1, 1)
  }
  await removeOldFolders(thisMachine, folder, saved, program(8))
  expect(readdirSync(folder).sort()).toEqual([...folders.slice(2), 'work', 'log'].sort())
})
