/** Local artefacts, made by the programs that users have, through the real installer. */

import { execSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import * as fs from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { Header } from 'tar'
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest'
import { mayMount, SmallDisk } from '../../../test/harness/small-disk.js'
import { thisMachine } from '../machine.js'
import { readAllowList } from '../permissions/allow-list.js'
import { migrate } from '../state/migrate.js'
import { newState } from '../state/state-file.js'
import { Artefacts } from './artefacts.js'

const isRoot = process.getuid?.() === 0
const users = isRoot ? ['nobody', 'daemon', 'root'] : []
let folder
let allowed
let artefacts
const at = (path) => join(folder, path)
const sh = (script, more = {}) => String(execSync(script, { cwd: at('srv'), stdio: 'pipe', ...more }))
const kept = () => fs.readdirSync(at('srv/agent/artefacts'))
const fetch = (from, more = {}) => artefacts.fetch({ from, user: users[0], staysFile: false, ...more })
const mayRead = (name, path) => {
  const { uid, gid } = allowed.users.find((one) => one.name === name)
  return sh(`test -r ${path} && echo yes || true`, { uid, gid }) !== ''
}

beforeEach(async () => {
  folder = fs.realpathSync(fs.mkdtempSync(join(tmpdir(), 'keeper-artefacts-')))
  fs.chmodSync(folder, 0o755)
  for (const path of ['srv/app/lib', 'srv/agent/artefacts']) fs.mkdirSync(at(path), { recursive: true })
  for (const path of ['srv/app/Run', 'srv/app/lib/a', 'srv/app/lib.js', 'outside']) fs.writeFileSync(at(path), path)
  allowed = await readAllowList(users, [at('srv')])
  artefacts = new Artefacts(at('srv/agent/artefacts'), allowed, async () => '')
})
afterEach(() => fs.rmSync(folder, { recursive: true }))

/** Migrates the folder of an agent that has run this program. */
async function migrateAfter(program) {
  const state = newState({ path: 'a/b/c', program: { command: ['./Run'], ...program } }, 0)
  state.report.version = program.version ?? ''
  fs.mkdirSync(at('srv/agent/processes/a,b,c'), { recursive: true })
  fs.writeFileSync(at('srv/agent/processes/a,b,c/state.json'), JSON.stringify(state))
  await migrate({ dataDir: at('srv/agent'), allowed, machine: thisMachine, causeOf() {}, tell: expect.unreachable })
}

function archiveOf(...entries) {
  const bytes = Buffer.alloc((entries.length + 2) * 512)
  for (const [index, entry] of entries.entries())
    new Header({ type: 'File', size: 0, mode: 0o644, ...entry }).encode(bytes, index * 512)
  fs.writeFileSync(at('srv/app.tgz'), gzipSync(bytes))
  return 'app.tgz'
}
const link = (path, linkpath) => ({ path, linkpath, type: 'SymbolicLink' })
const made = (script, from) => () => sh(script).slice(0, 0) + from

test.each([
  ['app', 'true'],
  ['a.tar', 'tar cf a.tar -C app .'],
  ['a.tar.xz', 'tar cJf a.tar.xz -C app .'],
  ['bzip2.tgz', 'tar cjf bzip2.tgz --format=pax -C app .'],
  ['zstd', 'tar c --zstd -f zstd -C app .'],
  ['lib', 'tar czf lib -C app .'],
  ['a.zip', 'cd app && zip -qry ../a.zip .'],
  ['zip64', 'cd app && zip -qry -fz ../b.zip . && mv ../b.zip ../zip64'],
])('%s keeps its links, programs, names and times', async (from, pack) => {
  sh(`cd app; chmod +x Run; ln -s ../Run lib/run; ln -s lib lib64; ln -s lib64/run both; ln -s absent dangling
    ln lib/a hard; echo text > 'größe 名'; touch -d @1700000000 lib.js; cd ..; ${pack}`)
  const copy = await fetch(from)
  const inCopy = sh('readlink both dangling; cat both hard gr*; stat -c " %a" Run lib.js; stat -c %Y lib.js', {
    cwd: copy,
  })
  expect(inCopy).toBe('lib64/run\nabsent\nsrv/app/Runsrv/app/lib/atext\n 755\n 644\n1700000000\n')
  expect(fs.readdirSync(copy)).toContain('größe 名')
})

test('an archive is unpacked without its owners and setuid bits', async () => {
  const { mode, uid } = fs.statSync(
    join(await fetch(archiveOf({ path: 'bin/run', mode: 0o6777, uid: 4711 })), 'bin/run'),
  )
  expect([mode & 0o7122, uid]).toEqual([0o100, process.getuid?.()])
})

test('an archive that begins with 30 MB of zeros is unpacked', async () => {
  sh('head -c 30000000 /dev/zero > zeros; tar czf a.tgz zeros app')
  expect(fs.statSync(join(await fetch('a.tgz'), 'zeros')).size).toBe(30_000_000)
})

test.each(['-0', '-6'])('zip %s gives empty, small and large files whole', async (level) => {
  sh(`cd app; touch empty; seq 1000 > small; seq 300000 > large; zip -qr ${level} ../a.zip .`)
  expect(sh(`diff -r -x a.zip app ${await fetch('a.zip')} && echo same`)).toBe('same\n')
})

test.each([
  [1_000, 5],
  [1_000, 2_000],
  [1_000_000, 5],
  [1_000_000, 500_000],
])('a zip entry of %d bytes that states %d is refused', async (bytes, stated) => {
  fs.writeFileSync(at('srv/a'), 'x'.repeat(bytes))
  sh('zip -qX a.zip a')
  const archive = fs.readFileSync(at('srv/a.zip'))
  // The directory's record has the unpacked size at this offset.
  archive.writeUInt32LE(stated, archive.indexOf('PK\x01\x02') + 24)
  fs.writeFileSync(at('srv/a.zip'), archive)
  await expect(fetch('a.zip')).rejects.toThrow(/damaged/)
  expect(kept()).toEqual([])
})

test('a file that a program may open itself stays', async () => {
  sh('zip -qr a.zip app; gzip -c app/Run > data.gz')
  expect(fs.readdirSync(await fetch('a.zip', { staysFile: true }))).toEqual(['a.zip'])
  expect(fs.readdirSync(await fetch('a.zip'))).toEqual(['a.zip', 'app'])
  expect(fs.readdirSync(await fetch('data.gz'))).toEqual(['data.gz'])
})

test('the sum of a folder is that of the lines of sha256sum', async () => {
  const sum = sh('cd app; ln -s Run run; find . -type f -print0 | LC_ALL=C sort -z | xargs -0 sha256sum | sha256sum')
  const fetched = await fetch('app', { sha256: sum.slice(0, 64).toUpperCase() })
  expect(fs.readFileSync(join(fetched, 'lib/a'), 'utf8')).toBe('srv/app/lib/a')
  await expect(fetch('app/Run', { sha256: '0'.repeat(64) })).rejects.toThrow(/its sha256 is \w{64}, not 0/)
})

test.each([
  ['../ in an archive', () => archiveOf({ path: '../../out' }), /leaves the artefact/],
  ['an absolute path in an archive', () => archiveOf({ path: at('out') }), /leaves the artefact/],
  ['links that lead out through each other', () => archiveOf(link('a/up', '..'), link('b', 'a/up/..')), /b leads out/],
  ['a file below a link', () => archiveOf(link('l', folder), { path: 'l/out' }), /has files below it/],
  ['a hard link out', () => archiveOf({ path: 'l', type: 'Link', linkpath: '../x' }), /hard link l leads out/],
  ['a device', () => archiveOf({ path: 'null', type: 'CharacterDevice' }), /null is a device/],
  ['an archive that is cut short', () => archiveOf({ path: 'a', size: 5_000 }), /cut short/],
  ['xz that is cut short', made('tar cJ app | head -c 150 > a', 'a'), /cut short/],
  ['a zip that is cut short', made('zip -qr - app | head -c 150 > a', 'a'), /cut short/],
  [
    'a zip with a wrong byte',
    made('zip -qj0 a.zip ../outside; sed -i s/outsidePK/OutsidePK/ a.zip', 'a.zip'),
    /wrong checksum/,
  ],
  ['a zip with a password', made('zip -qr -P secret a.zip app', 'a.zip'), /encrypted/],
  ['a link out of a zip', made('ln -s /etc l; zip -qy a.zip l', 'a.zip'), /l leads out of the artefact \(\/etc\)/],
  ['a sparse file', made('truncate -s 1M s; tar cSf a.tar s', 'a.tar'), /without --sparse/],
  ['an archive that is too large', () => archiveOf({ path: 'a', size: 2 ** 34 }), /takes more than/],
  ['text in place of an archive', made('echo text > a.tar', 'a.tar'), /not a tar or zip archive/],
  ['a missing file', () => 'absent', /does not exist/],
  ['a pipe', made('mkfifo pipe', 'pipe'), /neither a file nor a folder/],
  ['a link out of the allowed folders', made('ln -s ../outside link', 'link'), /not below an --allow-dir/],
  ['a link out of a folder', made('ln -s ../../outside app/link', 'app'), /link leads out/],
  ['a file of the agent', made('echo x > agent/x; ln -s agent/x x', 'x'), /in the agent's --data-dir/],
  ['a folder above that of the agent', () => '.', /holds the agent's --data-dir/],
])('%s is refused and leaves nothing', async (_name, make, reason) => {
  await expect(fetch(make())).rejects.toThrow(reason)
  expect([kept(), fs.readdirSync(folder)]).toEqual([[], ['outside', 'srv']])
})

test('a missing xz is named', async () => {
  sh('tar cJf a.txz app; mkdir bin; ln -s "$(command -v rm)" bin')
  vi.stubEnv('PATH', at('srv/bin'))
  onTestFinished(() => void vi.unstubAllEnvs())
  await expect(fetch('a.txz')).rejects.toThrow("compressed by xz, which is not in the agent's PATH")
})

test.runIf(mayMount)('an archive that would fill the disk is refused before it is unpacked', async () => {
  const disk = await SmallDisk.mount(at('small'), 80)
  try {
    sh('head -c 10000000 /dev/zero > 1; cp 1 2; tar czf a.tgz 1 2; zip -q a.zip 1 2')
    artefacts = new Artefacts(at('small/artefacts'), allowed, async () => '')
    for (const from of ['a.tgz', 'a.zip']) await expect(fetch(from)).rejects.toThrow('the disk is too full for it')
    await disk.fill()
    await expect(fetch('app')).rejects.toThrow(/the disk is (too )?full/)
    await disk.free()
    expect(fs.readdirSync(at('small/artefacts'))).toEqual([])
    expect(fs.readdirSync(await fetch('1'))).toEqual(['1'])
  } finally {
    disk.unmount()
  }
})

test('pruning keeps the artefacts in use, and five more', async () => {
  const used = await fetch('app')
  for (let version = 0; version < 8; version++) fs.mkdirSync(at(`srv/agent/artefacts/v${version}`))
  await artefacts.prune([{ from: 'app', user: users[0], staysFile: false }])
  expect(kept()).toHaveLength(6)
  expect(kept()).toContain(basename(used))
})

describe('a version', () => {
  const runs = async (version) => fs.readFileSync(join(await fetch('app', { version }), 'Run'), 'utf8')
  const wanted = (version) => ({ from: 'app', user: users[0], staysFile: false, version })
  const addSpares = () => {
    for (let n = 0; n < 8; n++) fs.mkdirSync(at(`srv/agent/artefacts/spare${n}`), { recursive: true })
  }

  test('that is new gets the files of today, and an earlier one keeps its own', async () => {
    await runs(undefined)
    sh('printf one > app/Run')
    expect(await runs('1')).toBe('one')
    sh('printf two > app/Run')
    expect([await runs('2'), await runs('1')]).toEqual(['two', 'one'])
    sh('rm -r app')
    await expect(runs('3')).rejects.toThrow('does not exist')
  })

  test('that ran under an earlier agent keeps that copy, until nothing uses it', async () => {
    const copy = await fetch('app')
    sh('printf two > app/Run')
    await migrateAfter({ artefact: { from: 'app' }, user: users[0], version: '1' })
    addSpares()
    await artefacts.prune([wanted('1')])
    expect([await fetch('app', { version: '1' }), await runs('1'), await runs('2')]).toEqual([
      copy,
      'srv/app/Run',
      'two',
    ])
    fs.utimesSync(copy, 1, 1)
    await artefacts.prune([])
    expect(kept()).toHaveLength(5)
  })

  test('keeps its copy while a process runs in it', async () => {
    const copy = await fetch('app', { version: '1' })
    fs.utimesSync(copy, 1, 1)
    addSpares()
    await artefacts.prune([wanted('2')], [copy])
    expect(kept()).toContain(basename(copy))
  })
})

describe.runIf(isRoot)('an agent that is root', () => {
  test.each([
    ['a file', 'chmod 600 app/Run', 'app/Run'],
    ['a file of the group root', 'chmod 640 app/Run', 'app/Run'],
    ['a file in a closed folder', 'chmod 700 app', 'app/lib/a'],
    ['a folder with one closed file', 'chmod 600 app/lib/a', 'app'],
    ['a folder that it cannot enter', 'chmod 744 app/lib', 'app'],
  ])('refuses %s that the user may not read, also when another user has a copy', async (_name, close, from) => {
    sh(`chown -R daemon app; ${close}`)
    const copy = await fetch(from, { user: 'daemon' })
    await expect(fetch(from)).rejects.toThrow(/user nobody may not read/)
    expect([mayRead('daemon', `${copy}/.`), mayRead('nobody', `${copy}/.`)]).toEqual([true, false])
  })

  test('leaves the copy of a role of root open only if its source is open', async () => {
    expect(mayRead('nobody', `${await fetch('app', { user: 'root' })}/Run`)).toBe(true)
    sh('chmod 600 app/lib/a')
    expect(mayRead('nobody', `${await fetch('app/lib', { user: 'root' })}/a`)).toBe(false)
  })

  test('gives the copy of an earlier agent to the user that has it, although the source is gone', async () => {
    const [copy, spare] = ['v2.tgz', 'v1.tgz'].map((from) => {
      const hash = createHash('sha256').update(`${from}\nundefined`).digest('hex').slice(0, 16)
      return fs.mkdirSync(at(`srv/agent/artefacts/${from}-${hash}`), { recursive: true })
    })
    await migrateAfter({ artefact: { from: 'v2.tgz' }, user: 'daemon' })
    await artefacts.prune([{ from: 'v2.tgz', user: 'daemon', staysFile: false }])
    expect(await fetch('v2.tgz', { user: 'daemon' })).toBe(copy)
    await expect(fetch('v2.tgz')).rejects.toThrow('does not exist')
    expect([mayRead('daemon', copy), mayRead('nobody', copy), mayRead('nobody', spare)]).toEqual([true, false, false])
  })
})
