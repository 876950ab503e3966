import { execSync } from 'node:child_process'
import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { Header } from 'tar'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { Artefacts } from './artefacts.js'

let folder
let artefacts
const at = (path) => join(folder, path)

beforeEach(() => {
  folder = realpathSync(mkdtempSync(join(tmpdir(), 'keeper-artefacts-')))
  for (const path of ['srv/app/lib', 'kept']) mkdirSync(at(path), { recursive: true })
  for (const path of ['srv/app/Run', 'srv/app/lib/a', 'srv/app/lib.js', 'srv-private']) writeFileSync(at(path), path)
  artefacts = new Artefacts(at('kept'), { users: [], folders: [at('srv')] })
})
afterEach(() => rmSync(folder, { recursive: true }))

function archiveOf(entry) {
  const bytes = Buffer.alloc(3 * 512)
  new Header({ type: 'File', size: 0, mode: 0o644, ...entry }).encode(bytes)
  writeFileSync(at('srv/app.tgz'), gzipSync(bytes))
  return { from: 'app.tgz' }
}

test('an archive is unpacked without its owners and setuid bits', async () => {
  const { mode, uid } = statSync(
    join(await artefacts.fetch(archiveOf({ path: 'bin/run', mode: 0o6777, uid: 4711 })), 'bin/run'),
  )
  expect([mode & 0o7122, uid]).toEqual([0o100, process.getuid()])
})

test('the sum of a folder is that of the lines of sha256sum', async () => {
  const sum = execSync('find . -type f -print0 | LC_ALL=C sort -z | xargs -0 sha256sum | sha256sum', {
    cwd: at('srv/app'),
  })
  const fetched = await artefacts.fetch({ from: 'app', sha256: String(sum).slice(0, 64).toUpperCase() })
  expect(readFileSync(join(fetched, 'lib/a'), 'utf8')).toBe('srv/app/lib/a')
})

const linked = (path, from) => symlinkSync(at('srv-private'), at(path)) ?? { from }

test.each([
  ['../ in an archive', () => archiveOf({ path: '../../out' }), /leaves the artefact/],
  ['an absolute path in an archive', () => archiveOf({ path: at('kept/out') }), /leaves the artefact/],
  ['a symbolic link in an archive', () => archiveOf({ path: 'l', type: 'SymbolicLink', linkpath: '..' }), /is a link/],
  ['a hard link in an archive', () => archiveOf({ path: 'l', type: 'Link', linkpath: '../x' }), /is a link/],
  ['an archive that is cut short', () => archiveOf({ path: 'a', size: 5_000 }), /Truncated/],
  ['an archive that is too large', () => archiveOf({ path: 'a', size: 2 ** 34 }), /takes more than/],
  ['text in place of an archive', () => writeFileSync(at('srv/a.tar'), 'text') ?? { from: 'a.tar' }, /archive/],
  ['a wrong sum', () => ({ from: 'app/Run', sha256: '0'.repeat(64) }), /its sha256 is \w{64}, not 0/],
  ['a missing file', () => ({ from: 'absent' }), /does not exist/],
  ['a path outside the allowed folders', () => ({ from: '../srv-private' }), /not below an --allow-dir/],
  ['a link out of them', () => linked('srv/link', 'link'), /not below an --allow-dir/],
  ['a link in a folder', () => linked('srv/app/link', 'app'), /is a link/],
])('%s is refused and leaves nothing', async (_name, make, reason) => {
  await expect(artefacts.fetch(make())).rejects.toThrow(reason)
  expect(readdirSync(at('kept'))).toEqual([])
})

test('pruning keeps the artefacts in use, and five more', async () => {
  const used = await artefacts.fetch({ from: 'app' })
  for (let version = 0; version < 8; version++) mkdirSync(at(`kept/v${version}`))
  await artefacts.prune([{ from: 'app' }])
  expect(readdirSync(at('kept'))).toHaveLength(6)
  expect(readdirSync(at('kept'))).toContain(basename(used))
})
