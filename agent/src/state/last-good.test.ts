import { mkdirSync, mkdtempSync, readdirSync, rmSync, utimesSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { thisMachine } from '../machine.js'
import { claimSharedFolders, lastGoodFolder, noteJoined, removeOldFolders } from './last-good.js'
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

function ofEarlierAgent(report: object) {
  const { versions: _, ...saved } = newState(order, 0)
  Object.assign(saved.report, report)
  claimSharedFolders(saved)
  return saved
}

test('the folder of an earlier agent stays with the version that ran', () => {
  const saved = ofEarlierAgent({ state: 'running' })
  expect(lastGoodFolder('/x', 'configs', saved, { ...program(1), up: 'http' })).toBe('/x/configs')
  expect(lastGoodFolder('/x', 'configs', saved, program(2))).not.toBe('/x/configs')
})

test.each([{ state: 'launching' }, { state: 'stopping', generation: 1 }])(
  'a new version does not get it: %o',
  (report) => {
    expect(lastGoodFolder('/x', 'configs', ofEarlierAgent(report), program(1))).not.toBe('/x/configs')
  },
)

test('the folders of old versions are removed, and nothing else', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'keeper-last-good-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const saved = ofEarlierAgent({ state: 'running' })
  const folders = [1, 2, 3, 4, 5, 6, 7, 8].map((version) => {
    noteJoined(saved, program(version))
    return basename(lastGoodFolder(folder, 'state-app', saved, program(version)))
  })
  for (const name of [...folders, 'work', 'log']) {
    mkdirSync(join(folder, name))
    utimesSync(join(folder, name), 1, 1)
  }
  await removeOldFolders(thisMachine, folder, saved, program(8))
  expect(readdirSync(folder).sort()).toEqual([...folders.slice(2), 'work', 'log'].sort())
})
