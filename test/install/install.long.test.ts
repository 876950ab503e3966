import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { lstat, mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { pathToFileURL } from 'node:url'
import { promisify } from 'node:util'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { version } from '../../sdk/src/version.js'
import { argumentsOf, blocksFor } from '../docs/tested-blocks.js'
import { cloneOfThisTree, commitAll, installMs, quickly, trust } from './packages.js'

let folder: string
let clone: string
/** The environment of a user's terminal: without the variables of `npm test`, and with the caches of this test. */
const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^(npm_|CI$|NODE_PATH$)/.test(name)))

async function runWith(more: NodeJS.ProcessEnv, cwd: string, [command, ...args]: string[]): Promise<string> {
  const ran = promisify(execFile)(command, args, { cwd, env: { ...env, ...more } })
  return (await ran.catch((error) => Promise.reject(new Error(error.message + error.stdout)))).stdout
}

const run = (cwd: string, ...argv: string[]) => runWith({}, cwd, argv)
/** Runs a program that asks the registry. */
const runOnline = (cwd: string, ...argv: string[]) => runWith(trust, cwd, argv)

/** The package managers and compilers, as seen from a project. */
const tool = (path: string): string[] => [process.execPath, `../tools/node_modules/${path}`]
const [pnpm, yarn1, yarn4] = ['pnpm/bin/pnpm.cjs', 'yarn/bin/yarn.js', '@yarnpkg/cli-dist/bin/yarn.js'].map(tool)
const [keeperFile, sdkFile] = ['keeper', 'keeper-sdk'].map((name) => `../clone/${name}-${version}.tgz`)

async function emptyProject(name: string, manifest: object = {}): Promise<string> {
  const project = join(folder, name.replaceAll(/\W+/g, '-'))
  await mkdir(join(project, 'config/push'), { recursive: true })
  await writeFile(join(project, 'package.json'), JSON.stringify({ private: true, ...manifest }))
  return project
}

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'keeper-install-'))
  clone = await cloneOfThisTree(folder)
  const registry = (await promisify(execFile)('npm', ['config', 'get', 'registry'])).stdout.trim()
  Object.assign(env, {
    npm_config_registry: registry,
    npm_config_update_notifier: 'false',
    TMPDIR: folder,
    XDG_CACHE_HOME: join(folder, 'cache'),
    XDG_DATA_HOME: join(folder, 'data'),
    YARN_GLOBAL_FOLDER: join(folder, 'yarn'),
    YARN_NPM_REGISTRY_SERVER: registry,
    YARN_ENABLE_TELEMETRY: 'false',
  })
  await writeFile(join(folder, '.yarnrc'), `registry "${registry}"\ndisable-self-update-check true\n`)
}, installMs)
beforeAll(() => runOnline(clone, 'npm', 'run', 'package'), installMs)
beforeAll(async () => {
  const compilers = [5, 7].map((major) => `typescript${major}@npm:typescript@${major}`)
  const tools = ['pnpm@10', 'yarn@1', '@yarnpkg/cli-dist@4', '@types/node@20', ...compilers]
  await runOnline(await emptyProject('tools'), 'npm', 'install', '--no-bin-links', ...tools, ...quickly)
}, installMs)
afterAll(() => rm(folder, { recursive: true, force: true }), installMs)

interface Way {
  readonly name: string
  install(): string[] | Promise<string[]>
  /** Runs the project's programs, where it has no node_modules. */
  readonly runner?: string[]
  /** The ways of Keeper 0.2.0 give all four packages. */
  readonly isReleased?: boolean
}

/** The packed files need no install script, of any package. */
const npmInstall = ['npm', 'install', '--ignore-scripts', ...quickly]
const [byNpm, byPnpm, byYarn] = argumentsOf(blocksFor('docs/start/install.md', import.meta.filename), {
  [`./keeper-${version}.tgz`]: keeperFile,
  [`./keeper-sdk-${version}.tgz`]: sdkFile,
})
const ways: Way[] = [
  {
    name: 'npm from a git URL',
    async install() {
      await commitAll(clone)
      return ['npm', 'install', '--allow-git=root', `git+${pathToFileURL(clone)}`, ...quickly]
    },
    isReleased: true,
  },
  { name: 'npm from the keeper file', install: () => [...npmInstall, '--omit=optional', keeperFile], isReleased: true },
  { name: 'npm from both files', install: () => ['npm', ...byNpm, '--ignore-scripts', ...quickly] },
  { name: 'pnpm', install: () => [...pnpm, ...byPnpm] },
  { name: 'Yarn 1', install: () => [...yarn1, ...byYarn, '--ignore-scripts'] },
  { name: 'Yarn 4', install: () => [...yarn4, ...byYarn, 'typescript@5'], runner: yarn4 },
]

const program = (instance: string, imports: string) => `${imports}
async function main() {
  const keeper = await Keeper.join({ cluster: 'push', role: 'room', instance: '${instance}', stateDir: false })
  const room = await keeper.config('push/room')
  console.log(JSON.stringify(room.value))
  room.onUpdate((value) => console.log(JSON.stringify(value)))
}
void main()
`
const programs = {
  'main.mjs': program('esm', "import { Keeper } from '@keeper/sdk'"),
  'main.cjs': program('cjs', "const { Keeper } = require('@keeper/sdk')"),
}

const typed = `import { Keeper } from '@keeper/sdk'
import { createTestKeeper } from '@keeper/sdk/testing'
declare module '@keeper/sdk' {
  interface Configs { 'push/room': { port: number } }
}
export async function main(): Promise<number> {
  const keeper: Keeper = await createTestKeeper({ configs: { 'push/room': { port: 1 } } }).join()
  const room = await keeper.config('push/room')
  // @ts-expect-error: a type that is known, not any
  room.value.nothing
  return room.value.port
}
`
/** TypeScript 7 cannot resolve as `node10`, which is what version 5 does by itself for `commonjs`. */
const resolutions = {
  'module nodenext': { typescript: 7, options: { module: 'nodenext' } },
  'moduleResolution bundler': { typescript: 7, options: { module: 'esnext', moduleResolution: 'bundler' } },
  'module commonjs, as TypeScript 5 resolves it': { typescript: 5, options: { module: 'commonjs' } },
}

/** Starts a program for the length of a test. Gives a function that waits for its next line. */
function start(cwd: string, [command, ...args]: string[], more: NodeJS.ProcessEnv = {}): () => Promise<string> {
  const child = spawn(command, args, { cwd, env: { ...env, ...more }, stdio: ['ignore', 'pipe', 'inherit'] })
  const closed = once(child, 'close')
  onTestFinished(async () => {
    child.kill('SIGTERM')
    await closed
  })
  const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]()
  return async () => (await lines.next()).value
}

async function typeErrors(project: string, tsc: string[], options: object): Promise<string> {
  const compilerOptions = {
    target: 'es2022',
    lib: ['es2022'],
    strict: true,
    skipLibCheck: true,
    noEmit: true,
    types: [],
    ...options,
  }
  const files = ['typed.ts', 'typed.mts']
  for (const file of files) await writeFile(join(project, file), typed)
  await writeFile(join(project, 'tsconfig.json'), JSON.stringify({ compilerOptions, files }))
  return run(project, ...tsc)
}

describe.each(ways)('installed by $name', ({ name, install, runner, isReleased }) => {
  const node = runner ? [...runner, 'node'] : [process.execPath]
  const keeper = runner ? [...runner, 'keeper'] : ['node_modules/.bin/keeper']
  let project: string

  beforeAll(async () => {
    project = await emptyProject(name)
    await runOnline(project, ...(await install()))
  }, installMs)

  test('an edit of a YAML file reaches the callback in an ES module and in CommonJS', async () => {
    const file = join(project, 'config/push/room.yaml')
    await writeFile(file, 'port: 1\n')
    const anyPort = ['client', 'peer', 'http'].flatMap((port) => [`--listen-${port}`, '127.0.0.1:0'])
    const serve = 'serve --output json --log-level error --data-dir data --config-dir config'.split(' ')
    const { client, http } = JSON.parse(await start(project, [...keeper, ...serve, ...anyPort])())
    const [script] = /assets\/\S+\.js/.exec(await (await fetch(`http://${http}/`)).text()) ?? []
    expect((await fetch(`http://${http}/${script}`, { method: 'HEAD' })).status).toBe(200)
    for (const [path, text] of Object.entries(programs)) await writeFile(join(project, path), text)
    const services = Object.keys(programs).map((path) => start(project, [...node, path], { KEEPER_ENDPOINTS: client }))
    for (const nextLine of services) expect(await nextLine()).toBe('{"port":1}')
    await writeFile(file, 'port: 2\n')
    for (const nextLine of services) expect(await nextLine()).toBe('{"port":2}')
  })

  test('the test keeper compiles a directory, and shares its classes with the SDK', async () => {
    await writeFile(join(project, 'config/push/room.yaml'), 'port: 3\n')
    const code = `require('@keeper/sdk/testing').createTestKeeper({ directory: 'config' })
      .join({ cluster: 'push', role: 'room' }).then(async (keeper) => console.log(JSON.stringify(
        [keeper instanceof require('@keeper/sdk').Keeper, (await keeper.config('push/room')).value])))`
    expect(JSON.parse(await run(project, ...node, '-e', code))).toEqual([true, { port: 3 }])
  })

  test.each(Object.entries(resolutions))('TypeScript finds the types with %s', async (_, { typescript, options }) => {
    const tsc = runner ? [...runner, 'tsc'] : tool(`typescript${typescript}/bin/tsc`)
    expect(await typeErrors(project, tsc, options)).toBe('')
  })

  test('the command line loads the agent', async () => {
    const answer = process.platform === 'linux' ? 'no agent answers' : 'the agent needs Linux'
    await expect(run(project, ...keeper, 'agent', 'ps', '--data-dir', project)).rejects.toThrow(answer)
  })

  test('`keeper init` finds its library for certificates', async () => {
    await run(project, ...keeper, 'init', 'cluster', '--keepers', 'n1=10.0.0.1')
    expect(await readdir(join(project, 'cluster/n1'))).toContain('peers.pem')
  })

  if (!isReleased) return

  test('a program imports the server, the agent and the protocol', async () => {
    const code = `import { startKeeper } from '@keeper/server/main'
      import { runAgent } from '@keeper/agent'
      import { services } from '@keeper/proto'
      console.log(typeof startKeeper, typeof runAgent, typeof services)`
    expect(await run(project, ...node, '--input-type=module', '-e', code)).toBe('function function object\n')
  })

  test('holds what runs: no tests, no sources, no source maps', async () => {
    const installed = await readdir(join(project, 'node_modules/keeper'), { recursive: true })
    expect(installed).toContain('keeper/bin/keeper.js')
    expect(installed).toContain('keeper/dist/bundles/NOTICES.txt')
    const needless = /\.map$|\.test\.|(?<!\.d)\.ts$|\.tsbuildinfo$|^test|^keeper\/.*\/testing/
    expect(installed.filter((file) => needless.test(file))).toEqual([])
  })
})

test('the SDK alone takes under 2 MB, with complete types and no dependency, native code or install script', async () => {
  const project = await emptyProject('service')
  await run(project, ...npmInstall, sdkFile)
  const modules = join(project, 'node_modules')
  expect(await readdir(modules)).toEqual(['.package-lock.json', '@keeper'])
  const files = await readdir(modules, { recursive: true })
  const stats = await Promise.all(files.map((file) => lstat(join(modules, file))))
  expect(stats.reduce((bytes, { size, blocks }) => bytes + Math.max(size, blocks * 512), 0)).toBeLessThan(2_000_000)
  expect(files.filter((file) => /\.(node|gyp|wasm)$/.test(file))).toEqual([])
  expect(JSON.parse(await readFile(join(modules, '@keeper/sdk/package.json'), 'utf8')).scripts).toBeUndefined()
  const code = `import('@keeper/sdk').then((sdk) => console.log(typeof sdk.Keeper, typeof require('@keeper/sdk').Keeper))`
  expect(await run(project, process.execPath, '-e', code)).toBe('function function\n')
  const options = {
    module: 'nodenext',
    skipLibCheck: false,
    types: ['node'],
    typeRoots: ['../tools/node_modules/@types'],
  }
  expect(await typeErrors(project, tool('typescript7/bin/tsc'), options)).toBe('')
})

test(
  'with the resolutions of docs/start/install.md, Yarn 1 installs from its lockfile without the unpacked files in its cache',
  async () => {
    const page = await readFile(join(clone, 'docs/start/install.md'), 'utf8')
    const project = await emptyProject('resolutions', JSON.parse(/```json\n([^`]+)/.exec(page)?.[1] ?? ''))
    await runOnline(project, ...yarn1, 'add', '--ignore-scripts', keeperFile, sdkFile)
    await rm(join(project, 'node_modules'), { recursive: true })
    await rm(join(folder, 'cache/yarn/v6/.tmp'), { recursive: true })
    await runOnline(project, ...yarn1, 'install', '--ignore-scripts', '--frozen-lockfile')
    expect(await run(project, 'node_modules/.bin/keeper', '--version')).toBe(`${version}\n`)
  },
  installMs,
)

test.runIf(process.platform === 'linux')(
  'the archive for hosts matches its checksum, and runs without Node on the PATH',
  async () => {
    const top = `keeper-${version}-linux-${process.arch}`
    expect(await run(clone, 'sha256sum', '-c', `${top}.tar.gz.sha256`)).toBe(`${top}.tar.gz: OK\n`)
    const host = await emptyProject('host')
    await run(host, 'tar', '-xzf', join(clone, `${top}.tar.gz`))
    await writeFile(join(host, 'config/push/lb.yaml'), `conf: '{{#instances push/room}}{{name}}{{/instances}}'`)
    expect(await runWith({ PATH: '' }, host, [join(host, top, 'bin/keeper'), 'check', 'config'])).toBe(
      'ok · 1 config\n',
    )
  },
)
