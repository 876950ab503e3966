import { execFile } from 'node:child_process'
import { cp, mkdir } from 'node:fs/promises'
import { dirname, join, resolve } from 'node:path'
import { promisify } from 'node:util'

const run = promisify(execFile)
const root = resolve(import.meta.dirname, '../..')

export const quickly: readonly string[] = ['--prefer-offline', '--no-audit', '--no-fund']

/** What an install needs to trust the registry. vitest.config.ts keeps it from all other programs. */
export const trust = { NODE_EXTRA_CA_CERTS: process.env.REGISTRY_CA_CERTS ?? '' }

/** Five minutes: an install may have to download every package. */
export const installMs = 300_000

/** A repository of the files as they are here, committed or not. */
export async function cloneOfThisTree(folder: string): Promise<string> {
  const to = join(folder, 'clone')
  const list = await run('git', ['ls-files', '-z', '--cached', '--others', '--exclude-standard'], { cwd: root })
  for (const file of list.stdout.split('\0').filter(Boolean)) {
    await mkdir(dirname(join(to, file)), { recursive: true })
    await cp(join(root, file), join(to, file)).catch((error) => {
      // deleted here, and not committed
      if (error.code !== 'ENOENT') throw error
    })
  }
  const git = (...args: string[]) =>
    run('git', ['-c', 'user.name=test', '-c', 'user.email=test@test', ...args], { cwd: to })
  await git('init', '--quiet')
  await git('add', '--all')
  await git('commit', '--quiet', '--message', 'All of it')
  return to
}
