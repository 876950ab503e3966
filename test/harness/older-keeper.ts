/** The released versions of Keeper, each built once from its commit. */

import { execFileSync, spawnSync } from 'node:child_process'
import { hash } from 'node:crypto'
import { existsSync, readFileSync } from 'node:fs'
import { mkdir, mkdtemp, readdir, rename, rm, symlink } from 'node:fs/promises'
import { createRequire } from 'node:module'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Keeper } from '@keeper/sdk'
import { build } from 'esbuild'
import type { startKeeper } from '../../keeper/src/main.js'

const root = join(import.meta.dirname, '../..')
const cache = join(root, 'node_modules/.cache/keeper-releases')

export interface Release {
  readonly version: string
  readonly commit: string
  /** Its `CLUSTER_VERSION`. */
  readonly clusterVersion: number
  /** The release has only configs, secrets and keys: no control, agents, access or ZooKeeper port. */
  readonly isConfigOnly?: true
  /** It has no archive for hosts, which brings its own Node. */
  readonly lacksArchive?: true
  readonly lacksGoSdk?: true
}

/** All releases, the oldest first. Tests build no other commit. */
export const releases: readonly Release[] = [
  {
    version: '0.1.0',
    commit: 'eb12846',
    clusterVersion: 4,
    lacksArchive: true,
    isConfigOnly: true,
    lacksGoSdk: true,
  },
  { version: '0.2.0', commit: '1d7974b', clusterVersion: 5, lacksArchive: true, lacksGoSdk: true },
  { version: '0.12.0', commit: 'dbe66b79', clusterVersion: 12, lacksArchive: true },
  // It calls itself 0.12.0. Unlike that release, its keepers and agents report a hash after the number.
  { version: '0.13.0', commit: '3b5b577e', clusterVersion: 13 },
  { version: '0.14.0', commit: 'aa4ad244', clusterVersion: 14 },
]

export const newestRelease = releases.at(-1) as Release

/** The releases that no code serves. Only their data counts. */
export const olderReleases: readonly Release[] = releases.slice(0, -1)

export function releaseOf(version: string): Release {
  const found = releases.find((release) => release.version === version)
  if (!found) throw new Error(`there is no release ${version}`)
  return found
}

export interface BuiltRelease extends Release {
  /** All test runs share this folder, so no test writes into it. */
  readonly folder: string
  /** The version under which a keeper of this tree lists it: with the hash of its sources, if it has one. */
  readonly listedVersion: string
  /** Its command `keeper`. */
  readonly program: string
  /** Loaded at its first use, as is `startKeeper`. That fails under tsx, which looks for the CommonJS copy. */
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
  return found.slice(0, found.indexOf('\n}')).match(/(?<=^ {2}'?)[\w-]+(?='?:)/gm) ?? []
}

/** Writes the files of a commit into the empty `folder`. */
export function unpack({ commit }: Pick<Release, 'commit'>, folder: string): void {
  execFileSync('tar', ['-x', '-C', folder], { input: git('archive', commit) })
}

/** Gives a release from the cache, and builds it if it is missing there. Several processes may call this at once. */
export async function buildRelease(release: Release): Promise<BuiltRelease> {
  const folder = join(cache, `${release.commit}-${hashOfInputs()}`)
  if (!existsSync(folder)) await addToCache(release, folder)
  // Node must load these modules, because vitest would resolve their `@keeper/…` imports to this tree.
  const load = createRequire(join(folder, 'package.json'))
  const idFile = join(folder, 'keeper/dist/build.json')
  return {
    ...release,
    folder,
    listedVersion: existsSync(idFile) ? `${release.version}+${load(idFile).id}` : release.version,
    program: join(folder, 'keeper/bin/keeper.js'),
    get sdk() {
      return load('./sdk/dist/index.js').Keeper
    },
    get startKeeper() {
      return load('./keeper/dist/main.js').startKeeper
    },
  }
}

/** A build depends on the steps in this file. */
const hashOfInputs = (): string => hash('sha256', readFileSync(import.meta.filename)).slice(0, 12)

/** The folder appears by one rename, so no process sees half a build. */
async function addToCache(release: Release, folder: string): Promise<void> {
  await mkdir(cache, { recursive: true })
  const draft = await mkdtemp(`${folder}.draft-`)
  // A release's bundler takes each file below a node_modules for a library, so it cannot run in the cache.
  const outside = await mkdtemp(join(tmpdir(), 'keeper-release-'))
  try {
    const tree = join(outside, 'tree')
    await mkdir(tree)
    await symlink(join(root, 'node_modules'), join(outside, 'node_modules'))
    await compile(release, tree)
    execFileSync('mv', ['--no-target-directory', tree, draft])
    await rename(draft, folder)
  } catch (error) {
    const wasBuiltMeanwhile = existsSync(folder)
    if (!wasBuiltMeanwhile) throw error
  } finally {
    for (const used of [draft, outside]) await rm(used, { recursive: true, force: true })
  }
}

/**
 * Builds the ES modules of a release, without the console's page and the CommonJS copy of the SDK. It gets the
 * libraries of its own lock file, and the bundler of this tree.
 */
async function compile(release: Release, folder: string): Promise<void> {
  unpack(release, folder)
  const quiet = ['--ignore-scripts', '--prefer-offline', '--no-audit', '--no-fund', '--loglevel=error']
  execFileSync('npm', ['ci', '--omit=dev', ...quiet], { cwd: folder })
  for (const workspace of ['proto', 'sdk', 'agent', 'keeper']) {
    const home = join(folder, workspace)
    if (existsSync(join(home, 'src'))) await transpile(home)
  }
  // From 0.13.0 on, the command is a bundle that knows the hash of its sources.
  for (const script of ['scripts/build-id.mjs', 'scripts/build-bundles.mjs'])
    if (existsSync(join(folder, script))) execFileSync(process.execPath, [script], { cwd: folder })
}

/** Without a look at the types: they were right when it was committed. */
async function transpile(folder: string): Promise<void> {
  const source = join(folder, 'src')
  const files = await readdir(source, { recursive: true })
  await build({
    entryPoints: files.filter((file) => /(?<!\.test|\.d)\.ts$/.test(file)).map((file) => join(source, file)),
    outbase: source,
    outdir: join(folder, 'dist'),
    // With a `format`, esbuild would rename each module's `require`, which a release's bundler looks for.
    platform: 'node',
    target: 'node20',
    logLevel: 'error',
  })
}
