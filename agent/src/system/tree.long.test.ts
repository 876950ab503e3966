import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { identify } from './proc.js'
import { Tree } from './tree.js'

const SIZE = 64 * 2 ** 20
/** The temporary folder of the system may be a tmpfs. */
const onDisk = join(import.meta.dirname, '../../../node_modules/.cache')

/** Fills a mapping of one kind, and forks. Each process then reads all of it. */
const program = `
import mmap, os, sys, time
kind, path, forks, size = sys.argv[1], sys.argv[2], int(sys.argv[3]), ${SIZE}
if kind in ('heap', 'shared'):
    pages = mmap.mmap(-1, size, mmap.MAP_PRIVATE if kind == 'heap' else mmap.MAP_SHARED)
else:
    file = os.open('/dev/shm', os.O_RDWR | os.O_TMPFILE) if kind == 'tmpfs' else os.open(path, os.O_RDWR | os.O_CREAT)
    os.ftruncate(file, size)
    pages = mmap.mmap(file, size, mmap.MAP_PRIVATE if kind == 'private file' else mmap.MAP_SHARED)
for at in range(0, size, 4096): pages[at] = 1
for _ in range(forks):
    if os.fork() == 0: break
for at in range(0, size, 4096): pages[at]
os.write(1, b'.')
time.sleep(600)`

const kinds = { file: 0, heap: SIZE, shared: SIZE, tmpfs: SIZE, 'private file': SIZE }
const cases = Object.entries(kinds).flatMap(([kind, bytes]) => [0, 2].map((forks) => ({ kind, bytes, forks })))

test.skipIf(spawnSync('python3', ['--version']).error).each(cases)(
  'a mapping of the kind $kind counts as $bytes bytes, with $forks forks',
  async ({ kind, bytes, forks }) => {
    mkdirSync(onDisk, { recursive: true })
    const folder = mkdtempSync(join(onDisk, 'keeper-memory-'))
    const child = spawn('python3', ['-c', program, kind, join(folder, 'pages'), String(forks)], { detached: true })
    const tree = new Tree(identify(child.pid))
    onTestFinished(() => tree.end().then(() => rmSync(folder, { recursive: true })))
    for (let ready = 0; ready <= forks;) ready += (await once(child.stdout, 'data'))[0].length
    expect(await tree.find()).toHaveLength(forks + 1)
    const { rssBytes, peakBytes } = await tree.spent()
    // Python itself needs a few MB.
    expect(rssBytes).toBeGreaterThan(bytes)
    expect(peakBytes).toBeLessThan(bytes + SIZE / 2)
  },
)
