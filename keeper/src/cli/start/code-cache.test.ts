import { spawnSync } from 'node:child_process'
import * as fs from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { platform } from '../../base/platform.js'
import { CodeCache } from './code-cache.js'

let folder: string
let install: string
let home: string

beforeEach(() => {
  folder = fs.mkdtempSync(join(tmpdir(), 'keeper-code-'))
  install = join(folder, 'keeper/dist/bundles')
  home = join(folder, 'home')
  for (const made of [install, home]) fs.mkdirSync(made, { recursive: true })
})
afterEach(() => fs.rmSync(folder, { recursive: true, force: true }))

const code = Buffer.from('compiled code')
const cache = () => new CodeCache(install, { HOME: home })
/** Root may write anywhere, but nobody can make a folder where a file is. */
const makeInstallReadOnly = () => fs.writeFileSync(join(install, 'cache'), '')

test('code is stored beside the bundle, and the home folder stays empty', () => {
  cache().write('get', () => code)
  expect(cache().read('get')).toEqual(code)
  expect([fs.readdirSync(join(install, 'cache')), fs.readdirSync(home)]).toEqual([['get'], []])
})

test('a read-only install stores code in the cache folder of the user', () => {
  makeInstallReadOnly()
  cache().write('get', () => code)
  expect(cache().read('get')).toEqual(code)
  expect(fs.readdirSync(join(home, '.cache/keeper/code'))).toEqual(['get'])
})

test('without a writable folder no code is serialized', () => {
  makeInstallReadOnly()
  const compiled = vi.fn()
  new CodeCache(install, { HOME: join(folder, 'missing') }).write('get', compiled)
  expect(compiled).not.toHaveBeenCalled()
})

test.each([
  ['empty', () => Buffer.alloc(0)],
  ['cut', (file) => file.subarray(0, -1)],
  ['changed', (file) => file.fill(0, 8, 9)],
])('a file that is %s is not used', (_, damage) => {
  cache().write('get', () => code)
  const file = join(install, 'cache/get')
  fs.writeFileSync(file, damage(fs.readFileSync(file)))
  expect(cache().read('get')).toBeUndefined()
})

test.runIf(platform.hasFileModes)('code in a home that others control is neither read nor written', () => {
  makeInstallReadOnly()
  cache().write('get', () => code)
  // Only root can give a folder away.
  if (process.geteuid() === 0) fs.chownSync(home, 65_534, 65_534)
  else fs.chmodSync(home, 0o777)
  expect(cache().read('get')).toBeUndefined()
  cache().write('status', () => code)
  expect(fs.readdirSync(join(home, '.cache/keeper/code'))).toEqual(['get'])
})

test('a write removes the code that is older than a month', () => {
  for (const name of ['old', 'recent']) cache().write(name, () => code)
  fs.utimesSync(join(install, 'cache/old'), 0, 0)
  cache().write('new', () => code)
  expect(fs.readdirSync(join(install, 'cache'))).toEqual(['new', 'recent'])
})

describe('an installed command', () => {
  /** Runs `keeper --version`, and lists the cache: each file's name and inode. */
  function cacheAfterRun(...flags: string[]): string[] {
    const args = [...flags, join(folder, 'keeper/bin/keeper.js'), '--version']
    expect(spawnSync(process.execPath, args, { encoding: 'utf8' })).toMatchObject({ status: 0, stderr: '' })
    const cached = join(install, 'cache')
    return fs.readdirSync(cached).map((name) => `${name} ${fs.statSync(join(cached, name)).ino}`)
  }

  test('takes its code from the cache, and keeps other code for a V8 with other flags', () => {
    for (const part of ['bin', 'dist/bundles/launch.cjs', 'dist/bundles/program.cjs'])
      fs.cpSync(join(import.meta.dirname, '../../..', part), join(folder, 'keeper', part), { recursive: true })
    const first = cacheAfterRun()
    expect(first).toHaveLength(1)
    // Code that V8 refuses would be written anew.
    expect(cacheAfterRun()).toEqual(first)
    expect(cacheAfterRun('--no-turbo-inlining').filter((file) => file !== first[0])).toHaveLength(1)
  })
})
