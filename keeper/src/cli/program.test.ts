import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { commandNames, loadCommands } from './commands.js'

const bin = join(import.meta.dirname, '../../bin/keeper.js')
/** The modules that the bundle is made of. It evaluates the same ones. */
const program = new URL('../../dist/cli/program.js', import.meta.url)
const running = `import('${program}').then(async ({ run }) => { process.exitCode = await run(process.argv.slice(1)) })`
/** Tells each module that is loaded, in a line of its own. */
const telling = `data:text/javascript,import { register } from 'node:module'
register('data:text/javascript,' + encodeURIComponent(
  "export async function load(url, context, next) { process._rawDebug('loads ' + url); return await next(url, context) }"
))`

/** What the command line loads for these arguments. */
function loadedBy(...args: string[]): string[] {
  const flags = ['--import', encodeURI(telling), '--eval', running]
  const { status, stderr } = spawnSync(process.execPath, [...flags, '--', ...args], { encoding: 'utf8' })
  expect(status).toBe(0)
  return stderr.split(/\r?\n/).flatMap((line) => /^loads (.*)$/.exec(line)?.[1] ?? [])
}

test('--version loads neither gRPC nor the store, nor any command', () => {
  const loaded = loadedBy('--version')
  expect(loaded.filter((url) => url.includes('/dist/')).length).toBeGreaterThan(3)
  expect(loaded.filter((url) => /grpc|\/store\/|\/compile\/|\/cli\/commands\//.test(url))).toEqual([])
})

test('a command loads itself, and no other', () => {
  const commands = loadedBy('kv', '--help').flatMap((url) => /\/cli\/commands\/(.*)\.js$/.exec(url)?.[1] ?? [])
  expect(commands).toEqual(['kv'])
})

test('a check loads no gRPC: it asks no keeper', () => {
  const loaded = loadedBy('check', join(import.meta.dirname, '../../../examples/go-service/config'))
  expect(loaded.some((url) => url.includes('/client/lazy-client.js'))).toBe(true)
  expect(loaded.filter((url) => url.includes('grpc'))).toEqual([])
})

test('each name is one of the command that it loads, in the order of --help', async () => {
  expect((await loadCommands()).map((command) => command.name())).toEqual(commandNames)
  for (const name of commandNames) expect((await loadCommands(name)).map((command) => command.name())).toContain(name)
})

test.each(['aply', 'serv'])('the unknown command %s is answered with the nearest name', (typed) => {
  const { status, stderr } = spawnSync(process.execPath, [bin, typed], { encoding: 'utf8' })
  expect([status, stderr]).toEqual([2, expect.stringMatching(/Did you mean (apply|serve)\?/)])
})
