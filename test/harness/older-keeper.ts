import { execFileSync } from 'node:child_process'
import { existsSync, mkdirSync, readdirSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { build } from 'esbuild'

const root = join(import.meta.dirname, '../..')

/** The released commit that an upgrade starts from; UPGRADE_FROM names another. */
const RELEASED = 'eb12846'

const git = (...args: string[]): string =>
  execFileSync('git', ['-C', root, ...args], { encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'] }).trim()

/** The commit that an upgrade starts from, or why it cannot be built here. */
export function olderCommit(): { readonly commit: string } | { readonly missing: string } {
  const { UPGRADE_FROM } = process.env
  if (UPGRADE_FROM) return { commit: git('rev-parse', '--verify', `${UPGRADE_FROM}^{commit}`) }
  try {
    return { commit: git('rev-parse', '--verify', `${RELEASED}^{commit}`) }
  } catch {
    return { missing: `commit ${RELEASED} is not here: no git, or a shallow clone` }
  }
}

/** Builds the keeper of a commit below `folder`; gives its program. It shares the packages that are installed here. */
export async function buildKeeper(commit: string, folder: string): Promise<string> {
  mkdirSync(folder, { recursive: true })
  const tar = execFileSync('git', ['-C', root, 'archive', commit, 'package.json', 'proto', 'keeper'], {
    maxBuffer: 256 * 1024 * 1024,
  })
  execFileSync('tar', ['-x', '-C', folder], { input: tar })
  sharePackages(folder)
  for (const name of ['proto', 'keeper']) await transpile(join(folder, name))
  return join(folder, 'keeper/bin/keeper.js')
}

/** All but our own, which are those of the commit. chokidar is a development dependency because the commit needs it. */
function sharePackages(folder: string): void {
  const modules = join(folder, 'node_modules')
  mkdirSync(join(modules, '@keeper'), { recursive: true })
  for (const name of readdirSync(join(root, 'node_modules')))
    if (name !== '@keeper') symlinkSync(join(root, 'node_modules', name), join(modules, name))
  symlinkSync(join(folder, 'proto'), join(modules, '@keeper/proto'))
  symlinkSync(join(folder, 'keeper'), join(modules, '@keeper/server'))
  const own = join(root, 'keeper/node_modules')
  if (existsSync(own)) symlinkSync(own, join(folder, 'keeper/node_modules'))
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
