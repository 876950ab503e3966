/** The documented installs, with each npm that users have. A short run checks only that npm 12 takes a git URL. */

import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { chmod, mkdir, mkdtemp, readFile, rm, symlink, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { createInterface } from 'node:readline'
import { pathToFileURL } from 'node:url'
import { promisify } from 'node:util'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { versionNumber as version } from '../../keeper/src/base/version.js'
import { blocksFor } from '../docs/tested-blocks.js'
import { isLinux } from '../harness/system.js'
import { writeTree } from '../harness/tree.js'
import { cloneOfThisTree, commitAll, installMs, trust } from './packages.js'

const majors = [11, 12]
const page = await readFile(join(import.meta.dirname, '../../docs/start/install.md'), 'utf8')
const [fromGit] = blocksFor('README.md', import.meta.filename)
const fromFiles = /^npm install \.\/.*/m.exec(page)[0]
const npmrc = /```ini\n([^`]+)/.exec(page)[1]

/** An install from a git URL also builds. A command ends before its test does, so that none is left behind. */
const commandMs = 2 * installMs

let folder: string

/** The environment of a user's terminal, with that npm first on the PATH. */
const envOf = (major?: number): NodeJS.ProcessEnv => ({
  ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^(npm_|CI$|NODE_PATH$)/.test(name))),
  ...trust,
  ...(major && { PATH: join(folder, `bin${major}`) + delimiter + process.env.PATH }),
  TMPDIR: folder,
  XDG_CACHE_HOME: join(folder, 'cache'),
  npm_config_prefer_offline: 'true',
  npm_config_audit: 'false',
  npm_config_update_notifier: 'false',
})

async function typed(cwd: string, line: string, major?: number, more = {}): Promise<string> {
  const ran = promisify(execFile)('sh', ['-ec', line], { cwd, env: { ...envOf(major), ...more }, timeout: commandMs })
  return (await ran.catch((error) => Promise.reject(new Error(error.message + error.stdout)))).stdout
}

const emptyProject = (name: string) => writeTree(join(folder, name), { 'package.json': '{}' })
const gitLine = (repository: string, line = fromGit) => line.replace('REPOSITORY-URL', pathToFileURL(repository).href)

/** A package that installs much faster than Keeper. */
async function smallRepository(name: string): Promise<string> {
  const manifest = JSON.stringify({ name: 'small', version: '1.0.0', main: 'package.json' })
  const repository = await writeTree(join(folder, name), { 'package.json': manifest })
  await commitAll(repository)
  return repository
}

describe.runIf(isLinux)('npm', () => {
  beforeAll(async () => {
    folder = await mkdtemp(join(tmpdir(), 'keeper-npms-'))
    const tools = await emptyProject('tools')
    await typed(tools, `npm install --no-bin-links ${majors.map((major) => `npm${major}@npm:npm@${major}`).join(' ')}`)
    for (const major of majors) {
      const [bin, npm] = [join(folder, `bin${major}`), join(tools, `node_modules/npm${major}/bin/npm-cli.js`)]
      await mkdir(bin)
      await chmod(npm, 0o755)
      await symlink(npm, join(bin, 'npm'))
      await symlink(process.execPath, join(bin, 'node'))
      expect(await typed(tools, 'npm --version', major)).toMatch(new RegExp(`^${major}\\.`))
    }
  }, installMs)
  afterAll(() => rm(folder, { recursive: true, force: true }), installMs)

  test.each(majors)('%i takes the git URL of the README, and again with the .npmrc of the manual', async (major) => {
    expect(blocksFor('docs/start/install.md', import.meta.filename)).toEqual([fromGit])
    const repository = await smallRepository(`small-${major}`)
    const project = await emptyProject(`uses-small-${major}`)
    await typed(project, gitLine(repository), major)
    await writeFile(join(project, '.npmrc'), npmrc)
    expect(await typed(project, `npm ci --silent && node -p "require('small').version"`, major)).toBe('1.0.0\n')
  })

  test.each(majors)('%i takes the install of the tutorial, whose tools then run', async (major) => {
    const [install] = blocksFor('docs/start/tutorial.md', import.meta.filename)
    const project = await emptyProject(`tutorial-${major}`)
    await typed(project, gitLine(await smallRepository(`for-tutorial-${major}`), install), major)
    await writeTree(project, { 'main.ts': "console.log(require('small').version as string)" })
    const tools = 'npm exec -- tsc --noEmit --skipLibCheck --types node main.ts && npm exec -- tsx main.ts'
    expect(await typed(project, tools, major)).toBe('1.0.0\n')
  })

  describe('installs Keeper', () => {
    let clone: string
    let packed: Promise<string> | undefined
    beforeAll(async () => {
      clone = await cloneOfThisTree(folder)
      await commitAll(clone)
    }, installMs)

    const ways = {
      async 'the packed files'() {
        packed ??= typed(clone, 'npm run package', 12)
        await packed
        return fromFiles.replaceAll('./', `${clone}/`)
      },
      'a git URL': () => gitLine(clone),
    }
    const cases = Object.keys(ways).flatMap((way) => majors.map((major) => [major, way] as const))

    test.each(cases)(
      '%i from %s: a keeper serves a config to the SDK',
      { timeout: commandMs + installMs },
      async (major, way) => {
        const project = await emptyProject(`${major}-${way.replaceAll(' ', '-')}`)
        await typed(project, await ways[way](), major)
        expect(await typed(project, 'node_modules/.bin/keeper --version', major)).toBe(`${version}\n`)

        await writeTree(project, { 'config/push/room.yaml': 'port: 1\n', 'main.mjs': service })
        const anyPort = ['client', 'peer', 'http'].flatMap((port) => [`--listen-${port}`, '127.0.0.1:0'])
        const serve = 'serve --output json --log-level error --data-dir data --config-dir config'.split(' ')
        const keeper = spawn('node_modules/.bin/keeper', [...serve, ...anyPort], {
          cwd: project,
          env: envOf(major),
          stdio: ['ignore', 'pipe', 'inherit'],
        })
        const closed = once(keeper, 'close')
        onTestFinished(async () => void (keeper.kill() && (await closed)))
        const ready = await createInterface({ input: keeper.stdout })[Symbol.asyncIterator]().next()
        const env = { KEEPER_ENDPOINTS: JSON.parse(ready.value).client }
        expect(await typed(project, 'node main.mjs', major, env)).toBe('{"port":1}\n')
      },
    )
  })
})

const service = `import { Keeper } from '@keeper/sdk'
const keeper = await Keeper.join({ cluster: 'push', role: 'room', stateDir: false })
console.log(JSON.stringify((await keeper.config('push/room')).value))
await keeper.leave()
`
