import { execFile } from 'node:child_process'
import { existsSync, readdirSync } from 'node:fs'
import { mkdir } from 'node:fs/promises'
import { join, resolve } from 'node:path'
import { promisify } from 'node:util'

const run = promisify(execFile)
const root = resolve(import.meta.dirname, '../..')

export const quickly: readonly string[] = ['--prefer-offline', '--no-audit', '--no-fund']

/** What an install needs to trust the registry. vitest.config.ts keeps it from all other programs. */
export const trust = { NODE_EXTRA_CA_CERTS: process.env.REGISTRY_CA_CERTS ?? '' }

/** Five minutes: an install may have to download every package. */
export const installMs = 300_000

/** The folders that `npm ci` fills. */
const moduleFolders = ['node_modules', 'scripts/sdk-package/node_modules']

/** A copy of the files as they are here, committed or not, with the installed packages and without a build. */
export async function cloneOfThisTree(folder: string): Promise<string> {
  const to = join(folder, 'clone')
  const list = await run('git', ['ls-files', '-z', '--cached', '--others', '--exclude-standard'], { cwd: root })
  const files = list.stdout.split('\0').filter((file) => file !== '' && existsSync(join(root, file)))
  // Other tests write caches into the hidden folders.
  const modules = moduleFolders.flatMap((parent) =>
    readdirSync(join(root, parent))
      .filter((name) => !name.startsWith('.'))
      .map((name) => join(parent, name)),
  )
  await mkdir(to)
  // The links to the workspaces are relative, so they lead into the copy.
  await run('cp', ['--archive', '--parents', '--target-directory', to, ...files, ...modules], { cwd: root })
  return to
}

/** Makes a repository of a folder. */
export async function commitAll(cwd: string): Promise<void> {
  const git = (...args: string[]) =>
    run('git', ['-c', 'user.name=test', '-c', 'user.email=test@test', ...args], { cwd })
  await git('init', '--quiet')
  await git('add', '--all')
  await git('commit', '--quiet', '--message', 'All of it')
}
