import { mkdir, mkdtemp, readdir, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import type { StartFile, StartNotes } from '../core/start/notes.js'
import { hashOf } from '../core/values.js'
import { silentLogger } from '../logger.js'
import { fileName, fileStore } from './last-good-store.js'

const identity = { namespace: '', cluster: 'push', role: 'room', instance: 'room-1' }
const notes: StartNotes = {
  routine: { runs: true, calls: ['push/room'], tookMs: 40 },
  suspects: [{ name: 'push/room', revision: 7, hash: 'abc', state: 'refused' }],
  isDoubtful: false,
}

async function stateFolder() {
  const folder = await mkdtemp(join(tmpdir(), 'keeper-start-'))
  onTestFinished(() => rm(folder, { recursive: true }))
  const warnings: string[] = []
  const log = { info() {}, warn: (_fields: object, message: string) => void warnings.push(message) }
  const open = async (version = '1'): Promise<StartFile | undefined> =>
    fileStore(folder, identity, log).startFile?.(version)
  return { folder, file: join(folder, `${fileName(identity)}.start`), warnings, open }
}

test('notes reach the next run of the same version, and empty ones leave no file', async () => {
  const { folder, open } = await stateFolder()
  const first = await open()
  first?.write(notes)
  expect([(await open())?.found, (await open('2'))?.found]).toEqual([notes, undefined])
  first?.write({ suspects: [], isDoubtful: false })
  expect(await readdir(folder)).toEqual([])
})

test('a damaged file is ignored, and writes that fail warn once', async () => {
  const { file, open, warnings } = await stateFolder()
  await writeFile(file, '{"version":"1"}')
  await mkdir(`${file}.draft`)
  const opened = await open()
  expect(opened?.found).toBeUndefined()
  opened?.write(notes)
  opened?.write(notes)
  expect(warnings).toEqual([expect.stringContaining('ignoring'), expect.stringContaining('cannot note')])
})

test('an earlier value with a secret is not written without a key', async () => {
  const { folder } = await stateFolder()
  const store = fileStore(folder, identity, silentLogger)
  const version = (value: string, secret = false) => {
    const bytes = Buffer.from(JSON.stringify(value))
    return { name: 'push/room', clusterId: 'c', storeEpoch: 1, revision: 1, hash: hashOf(bytes), value, bytes, secret }
  }
  const saved = { ...version('new'), ran: version('plain'), started: version('hunter2', true) }
  await store.save({ clusterId: 'c', endpoint: undefined, good: new Map([[saved.name, saved]]) })
  const loaded = (await store.load())?.good.get(saved.name)
  expect([loaded?.value, loaded?.ran?.value, loaded?.started]).toEqual(['new', 'plain', undefined])
})
