/** The released versions of Keeper, built from their commits. */

import { execFileSync, spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, readdirSync, readFileSync, symlinkSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import type { Keeper } from '@keeper/sdk'
import { build } from 'esbuild'
import type { startKeeper } from '../../keeper/src/main.js'

const root = join(import.meta.dirname, '../..')

export interface Release {
  readonly version: string
  readonly commit: string
  /** The release has only configs, secrets and keys: no control, agents, access or ZooKeeper port. */
  readonly isConfigOnly?: true
}

/** The tests in `test/upgrade/` run for each line. */
export const releases: readonly Release[] = [
  { version: '0.1.0', commit: 'eb12846', isConfigOnly: true },
  { version: '0.2.0', commit: '1d7974b' },
  { version: '0.3.0', commit: '109e0e8' },
]

export interface BuiltRelease extends Release {
  readonly folder: string
  /** Its command `keeper`. */
  readonly program: string
  readonly sdk: typeof Keeper
  readonly startKeeper: typeof startKeeper
}

const git = (...args: string[]): Buffer => execFileSync('git', ['-C', root, ...args], { maxBuffer: 2 ** 28 })

/** False without git, and in a shallow clone. */
export const isInClone = ({ commit }: Pick<Release, 'commit'>): boolean =>
  spawnSync('git', ['-C', root, 'cat-file', '-e', commit]).status === 0

/** The kinds of system records that the source of a release declares. */
export function recordKindsOf({ commit }: Release): string[] {
  const found = String(git('grep', '-h', '-A200', '^export interface RecordTypes', commit, '--', 'keeper/src'))
  return found.slice(0, found.indexOf('\n}')).match(/(?<=^ {2})\w+(?=:)/gm) ?? []
}

/** Writes the files of a commit into the empty `folder`. */
export function unpack({ commit }: Pick<Release, 'commit'>, folder: string): void {
  execFileSync('tar', ['-x', '-C', folder], { input: git('archive', commit) })
}

/** Builds a release in the empty `folder`. It uses the third-party packages that are installed here. */
export async function compileRelease(release: Pick<Release, 'commit'>, folder: string): Promise<void> {
  unpack(release, folder)
  const modules = join(folder, 'node_modules')
  mkdirSync(join(modules, '@keeper'), { recursive: true })
  for (const name of readdirSync(join(root, 'node_modules')))
    if (name !== '@keeper') symlinkSync(join(root, 'node_modules', name), join(modules, name))
  for (const workspace of ['proto', 'sdk', 'agent', 'keeper']) {
    const home = join(folder, workspace)
    if (!existsSync(join(home, 'src'))) continue
    symlinkSync(home, join(modules, JSON.parse(readFileSync(join(home, 'package.json'), 'utf8')).name))
    await transpile(home)
  }
}

/** Builds a release in the empty `folder`, and loads it. */
export async function buildRelease(release: Release, folder: string): Promise<BuiltRelease> {
  await compileRelease(release, folder)
  // Node must load these modules, because vitest would resolve their `@keeper/…` imports to this tree.
  const load = createRequire(join(folder, 'package.json'))
  return {
    ...release,
    folder,
    program: join(folder, 'keeper/bin/keeper.js'),
    sdk: load('./sdk/dist/index.js').Keeper,
    startKeeper: load('./keeper/dist/main.js').startKeeper,
  }
}

/** Without a look at the types: they were right when it was committed. */
async function transpile(folder: string): Promise<void> {
  const source = join(folder, 'src')
  const files = readdirSync(source, { recursive: true, encoding: 'utf8' })
  await build({
    entryPoints: files.filter((file) => /(?<!\.test|\.d)\.ts$/.test(file)).map((file) => join(source, file)),
    outbase: source,
    outdir: join(folder, 'dist'),
    format: 'esm',
    platform: 'node',
    target: 'node20',
    logLevel: 'error',
  })
}
