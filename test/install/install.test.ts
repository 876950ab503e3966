import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { cp, mkdir, mkdtemp, readdir, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join, resolve } from 'node:path'
import { createInterface } from 'node:readline'
import { promisify } from 'node:util'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'

const run = promisify(execFile)
const root = resolve(import.meta.dirname, '../..')
const quickly = ['--prefer-offline', '--no-audit', '--no-fund']
/** Five minutes: an install may have to download every package. */
const installMs = 300_000

let folder: string
let clone: string

/** A repository of the files as they are here, committed or not. */
async function cloneOfThisTree(): Promise<string> {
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

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'keeper-install-'))
  clone = await cloneOfThisTree()
}, installMs)
afterAll(() => rm(folder, { recursive: true, force: true }))

/** What `npm install` is given, by the way to install. The packed file needs no install script, of any package. */
const sources = {
  'a git URL': async () => [`git+file://${clone}`],
  'the file of npm run package': async () => {
    await run('npm', ['ci', '--ignore-scripts', ...quickly], { cwd: clone })
    const { stdout } = await run('npm', ['run', 'package', '--silent'], { cwd: clone })
    return [join(clone, stdout.trim().split('\n').at(-1) ?? ''), '--ignore-scripts']
  },
}

const program = (instance: string, imports: string) => `${imports}
async function main() {
  const keeper = await Keeper.join({ cluster: 'push', role: 'room', instance: '${instance}', stateDir: false })
  const room = await keeper.config('push/room')
  console.log(JSON.stringify(room.value))
  room.onUpdate((value) => console.log(JSON.stringify(value)))
  process.once('SIGTERM', () => void keeper.leave())
}
void main()
`
const programs = {
  'main.mjs': program('esm', "import { Keeper } from '@keeper/sdk'"),
  'main.cjs': program('cjs', "const { Keeper } = require('@keeper/sdk')"),
}

const typed = `import { Keeper, type Config } from '@keeper/sdk'
import { createTestKeeper } from '@keeper/sdk/testing'
export async function main(): Promise<number> {
  const keeper: Keeper = await createTestKeeper({ configs: { 'push/room': { port: 1 } } }).join()
  const room: Config<{ port: number }> = await keeper.config<{ port: number }>('push/room')
  // @ts-expect-error: a type that is known, not any
  room.nothing
  return room.value.port
}
`
/** TypeScript 7 cannot resolve as `node10`, which is what version 5 does by itself for `commonjs`. */
const resolutions = {
  'module nodenext': { typescript: 7, options: { module: 'nodenext' } },
  'moduleResolution bundler': { typescript: 7, options: { module: 'esnext', moduleResolution: 'bundler' } },
  'module commonjs, as TypeScript 5 resolves it': { typescript: 5, options: { module: 'commonjs' } },
}

describe.each(Object.entries(sources))('installed from %s', (name, source) => {
  let project: string
  const lines = (child: ReturnType<typeof spawn>) =>
    createInterface({ input: child.stdout as NodeJS.ReadableStream })[Symbol.asyncIterator]()

  beforeAll(async () => {
    project = join(folder, name.replaceAll(' ', '-'))
    await mkdir(join(project, 'config/push'), { recursive: true })
    await writeFile(join(project, 'package.json'), '{ "private": true }')
    const compilers = [5, 7].map((version) => `typescript${version}@npm:typescript@${version}`)
    await run('npm', ['install', ...(await source()), ...compilers, ...quickly], { cwd: project })
  }, installMs)

  test('a keeper serves a folder; programs get a config and its update', async () => {
    const file = join(project, 'config/push/room.yaml')
    await writeFile(file, 'port: 1\n')
    const anyPort = ['client', 'peer', 'http'].flatMap((port) => [`--listen-${port}`, '127.0.0.1:0'])
    const serve = [
      'serve',
      '--output',
      'json',
      '--log-level',
      'error',
      '--data-dir',
      'data',
      '--config-dir',
      'config',
      ...anyPort,
    ]
    const keeper = spawn(join(project, 'node_modules/.bin/keeper'), serve, {
      cwd: project,
      stdio: ['ignore', 'pipe', 'inherit'],
    })
    const children = [keeper]
    try {
      const { client, http } = JSON.parse((await lines(keeper).next()).value)
      const [script] = /assets\/\S+\.js/.exec(await (await fetch(`http://${http}/`)).text()) ?? []
      expect((await fetch(`http://${http}/${script}`, { method: 'HEAD' })).status).toBe(200)
      const outputs = []
      for (const [path, text] of Object.entries(programs)) {
        await writeFile(join(project, path), text)
        const env = { ...process.env, KEEPER_ENDPOINTS: client }
        const child = spawn(process.execPath, [path], { cwd: project, env, stdio: ['ignore', 'pipe', 'inherit'] })
        children.push(child)
        outputs.push(lines(child))
      }
      for (const output of outputs) expect((await output.next()).value).toBe('{"port":1}')
      await writeFile(file, 'port: 2\n')
      for (const output of outputs) expect((await output.next()).value).toBe('{"port":2}')
    } finally {
      for (const child of children.reverse()) {
        const ended = child.exitCode ?? child.signalCode ?? once(child, 'exit')
        child.kill('SIGTERM')
        await ended
      }
    }
  })

  test.each(Object.entries(resolutions))('TypeScript finds the types with %s', async (_, { typescript, options }) => {
    const compilerOptions = { ...options, target: 'es2022', strict: true, skipLibCheck: true, noEmit: true, types: [] }
    const files = ['typed.ts', 'typed.mts']
    for (const file of files) await writeFile(join(project, file), typed)
    await writeFile(join(project, 'tsconfig.json'), JSON.stringify({ compilerOptions, files }))
    const tsc = join(project, `node_modules/typescript${typescript}/bin/tsc`)
    const { stdout } = await run(process.execPath, [tsc], { cwd: project }).catch((error) => error)
    expect(stdout).toBe('')
  })

  test('the command line loads the agent', async () => {
    const asked = run(join(project, 'node_modules/.bin/keeper'), ['agent', 'ps', '--data-dir', project])
    await expect(asked).rejects.toMatchObject({ stderr: expect.stringContaining('no agent answers') })
  })

  test('holds what runs: no tests, no sources, no source maps', async () => {
    const installed = await readdir(join(project, 'node_modules/keeper'), { recursive: true })
    expect(installed).toContain('keeper/bin/keeper.js')
    const needless = /\.map$|\.test\.|(?<!\.d)\.ts$|\.tsbuildinfo$|^test|^keeper\/.*\/testing/
    expect(installed.filter((file) => needless.test(file))).toEqual([])
  })
})
