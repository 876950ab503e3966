import { mkdir, mkdtemp, readdir, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import type { Suspect, SuspectsFile } from '../core/attempts.js'
import { fileName, fileStore } from './last-good-store.js'

const identity = { namespace: '', cluster: 'push', role: 'room', instance: 'room-1' }
const suspect: Suspect = { name: 'push/room', revision: 7, hash: 'abc', blame: 'firm' }

async function stateFolder() {
  const folder = await mkdtemp(join(tmpdir(), 'keeper-suspects-'))
  onTestFinished(() => rm(folder, { recursive: true }))
  const warnings: string[] = []
  const log = { info() {}, warn: (_fields: object, message: string) => void warnings.push(message) }
  const open = async (version = '1'): Promise<SuspectsFile | undefined> =>
    fileStore(folder, identity, log).suspects?.(version)
  return { folder, file: join(folder, `${fileName(identity)}.suspects`), warnings, open }
}

test('suspects reach the next run of the same version, and an empty list leaves no file', async () => {
  const { folder, open } = await stateFolder()
  const first = await open()
  first?.write([suspect])
  expect([(await open())?.found, (await open('2'))?.found]).toEqual([[suspect], []])
  first?.write([])
  expect(await readdir(folder)).toEqual([])
})

test('a damaged file is ignored, and writes that fail warn once', async () => {
  const { file, open, warnings } = await stateFolder()
  await writeFile(file, '{"version":"1"}')
  await mkdir(`${file}.draft`)
  const opened = await open()
  expect(opened?.found).toEqual([])
  opened?.write([suspect])
  opened?.write([suspect])
  expect(warnings).toEqual([expect.stringContaining('ignoring'), expect.stringContaining('cannot note')])
})
