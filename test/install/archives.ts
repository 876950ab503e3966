/** The files that the tests of real hosts install. */

import { execFile } from 'node:child_process'
import { createHash } from 'node:crypto'
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { cp } from 'node:fs/promises'
import { join, resolve } from 'node:path'
import { promisify } from 'node:util'
import { versionNumber as version } from '../../keeper/src/base/version.js'
import { mayMount } from '../harness/small-disk.js'
import { quickly, trust } from './packages.js'

const root = resolve(import.meta.dirname, '../..')
const run = async (cwd: string, program: string, ...args: string[]): Promise<string> =>
  (await promisify(execFile)(program, args, { cwd, env: { ...process.env, ...trust } })).stdout.trim()

/** Only root can boot hosts, and they run this system's systemd. */
export const bootsHosts: boolean = mayMount && existsSync('/usr/lib/systemd/systemd')

export const packageName: string = `keeper-${version}.tgz`
export const archiveTop: string = `keeper-${version}-linux-${process.arch}`
export const archiveName: string = `${archiveTop}.tar.gz`

/** A block of the manual for this machine's processor. */
export const forThisMachine = (block: string): string => block.replaceAll('linux-x64', `linux-${process.arch}`)

/** Writes the npm package of a built tree into `folder`. Its `prepare` would build again, so a copy without it is packed. */
export async function pack(tree: string, folder: string): Promise<void> {
  const copy = join(folder, 'packing')
  const { scripts: _scripts, ...manifest } = JSON.parse(readFileSync(join(tree, 'package.json'), 'utf8'))
  mkdirSync(copy, { recursive: true })
  writeFileSync(join(copy, 'package.json'), JSON.stringify(manifest))
  // The commands of other tests write and rename files in the code cache meanwhile.
  const filter = (path: string): boolean => path !== join(tree, 'keeper/dist/bundles/cache')
  for (const name of ['proto', 'sdk', 'agent', 'keeper'])
    await cp(join(tree, name), join(copy, name), { recursive: true, verbatimSymlinks: true, filter })
  await run(copy, 'npm', 'pack', '--silent', '--pack-destination', folder)
  rmSync(copy, { recursive: true })
}

/** Writes the npm package and the archive of this tree, as it is built, into `folder`. */
export async function packThisTree(folder: string): Promise<void> {
  await pack(root, folder)
  await run(root, process.execPath, 'scripts/host-archive/build.mjs', '--folder', folder)
}

/** Writes the package of the SDK into `folder`, as `npm run package` does. */
export async function packSdk(folder: string): Promise<void> {
  await run(root, process.execPath, 'scripts/sdk-package/build.mjs')
  await run(root, 'npm', 'pack', '--silent', '--pack-destination', folder, './dist/sdk')
}

export function writeChecksum(file: string): void {
  writeFileSync(`${file}.sha256`, `${createHash('sha256').update(readFileSync(file)).digest('hex')}  archive\n`)
}

/** Writes `name` with its checksum: another build of the unpacked archive in `folder`, whose command first runs `code`. */
export async function writeVariant(folder: string, name: string, code: string): Promise<void> {
  const work = join(folder, 'variant')
  mkdirSync(work)
  await run(folder, 'cp', '--archive', '--link', archiveTop, work)
  const entry = join(work, archiveTop, 'lib/keeper/bin/keeper.js')
  const text = readFileSync(entry, 'utf8')
  rmSync(entry)
  writeFileSync(entry, text.replace('\n', `\n${code}\n`))
  await run(work, 'tar', '--use-compress-program=gzip -1', '-cf', join(folder, name), archiveTop)
  writeChecksum(join(folder, name))
  rmSync(work, { recursive: true })
}

/** Fills `home` with the cache and the settings by which npm installs these packages without a network. */
export async function fillNpmCache(home: string, packages: readonly string[]): Promise<void> {
  const [cache, project] = [join(home, '.npm'), join(home, 'project')]
  for (const file of packages) {
    mkdirSync(project, { recursive: true })
    await run(project, 'npm', 'install', '--prefix', project, '--cache', cache, '--ignore-scripts', ...quickly, file)
    rmSync(project, { recursive: true })
  }
  await run(home, 'npm', 'cache', 'add', '--cache', cache, 'level@10')
  writeFileSync(join(home, '.npmrc'), `registry=${await run(root, 'npm', 'config', 'get', 'registry')}\noffline=true\n`)
}
