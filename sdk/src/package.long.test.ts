import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { chmod, mkdir, mkdtemp, readdir, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { describe, expect, test } from 'vitest'
import { MemoryKeeper } from './testing/memory-keeper.js'
import { wireServer } from './testing/wire-server.js'
import { version } from './version.js'

const run = promisify(execFile)
const folder = fileURLToPath(new URL('..', import.meta.url))

/** What a service does in its tests, in words that both module systems take. */
const body = `
  const testKeeper = createTestKeeper({ configs: { 'push/room': { a: 1 } } })
  const keeper = await testKeeper.join()
  const room = await keeper.config('push/room')
  const acks = await testKeeper.set('push/room', { a: 2 })
  await testKeeper.disconnect()
  await testKeeper.reconnect()
  testKeeper.refuse('push/x')
  const refused = await keeper.config('push/x').catch((error) => error)
  await testKeeper.close()
  console.log(JSON.stringify([keeper instanceof Keeper, room.value, acks[0].state, refused instanceof KeeperClientError]))`

async function outputOf(type: 'commonjs' | 'module', source: string): Promise<unknown> {
  const { stdout } = await run(process.execPath, [`--input-type=${type}`, '--eval', source], { cwd: folder })
  return JSON.parse(stdout)
}

test('the version is the package’s', async () => {
  expect(version).toBe(JSON.parse(await readFile(`${folder}/package.json`, 'utf8')).version)
})

// `.ci/run` builds first; a watch run on sources alone has nothing to look at.
describe.skipIf(!existsSync(`${folder}/dist/cjs/index.cjs`))('the built package, in a process of its own', () => {
  test('is required from CommonJS, both entries sharing their classes, and lets the process end', async () => {
    const source = `
      const { Keeper, KeeperClientError } = require('@keeper/sdk')
      const { createTestKeeper } = require('@keeper/sdk/testing')
      void (async () => {${body}})()`
    expect(await outputOf('commonjs', source)).toEqual([true, { a: 2 }, 'applied', true])
  })

  test('is imported as ES modules', async () => {
    const source = `
      import { Keeper, KeeperClientError } from '@keeper/sdk'
      import { createTestKeeper } from '@keeper/sdk/testing'
      ${body}`
    expect(await outputOf('module', source)).toEqual([true, { a: 2 }, 'applied', true])
  })

  test('holds a process that waits for its keepers, and lets it end after it gave up', async () => {
    const source = `
      import { Keeper } from '@keeper/sdk'
      const who = { cluster: 'push', role: 'room', instance: 'r', endpoints: ['127.0.0.1:1'], stateDir: false }
      const error = await Keeper.join({ ...who, joinTimeoutMs: 50 }).catch((error) => error)
      console.log(JSON.stringify(error.code))`
    expect(await outputOf('module', source)).toBe('E_CONNECTION')
  })

  test('lets a process end at once after a join that its signal gave up', async () => {
    const source = `
      import { Keeper } from '@keeper/sdk'
      const who = { cluster: 'push', role: 'room', instance: 'r', endpoints: ['127.0.0.1:1'], stateDir: false }
      // A timer of the join that stayed would hold the process for an hour.
      const options = { ...who, joinTimeoutMs: 3_600_000, signal: AbortSignal.timeout(50) }
      const error = await Keeper.join(options).catch((error) => error)
      console.log(JSON.stringify(error.name))`
    expect(await outputOf('module', source)).toBe('TimeoutError')
  })

  test('lets a test end that failed before it closed its keeper', async () => {
    const source = `
      import { createTestKeeper } from '@keeper/sdk/testing'
      const keeper = await createTestKeeper({ configs: { 'push/room': 1 } }).join()
      const room = await keeper.config('push/room')
      await keeper.kv.put('a', 'b')
      const missing = await keeper.config('push/none', { timeoutMs: 50 }).catch((error) => error)
      console.log(JSON.stringify([room.value, missing.code]))`
    expect(await outputOf('module', source)).toEqual([1, 'E_NOT_FOUND'])
  })

  test('runs on real timers where those of the service were faked before it was loaded', async () => {
    const source = `
      for (const name of ['setTimeout', 'setInterval', 'setImmediate']) globalThis[name] = () => ({ unref() {} })
      globalThis.performance = { now: () => 0 }
      const { createTestKeeper } = await import('@keeper/sdk/testing')
      const keepers = createTestKeeper({ configs: { 'push/room': 1 } })
      const keeper = await keepers.join()
      const missing = await keeper.config('push/none', { timeoutMs: 50 }).catch((error) => error)
      console.log(JSON.stringify([(await keeper.config('push/room')).value, missing.code]))`
    expect(await outputOf('module', source)).toEqual([1, 'E_NOT_FOUND'])
  })

  test('keeps last good values elsewhere when the folder in the home belongs to another user', async () => {
    const keeper = new MemoryKeeper()
    keeper.publish({ 'push/room': 1 })
    const server = await wireServer((peer) => keeper.attach(peer))
    const home = await mkdtemp(join(tmpdir(), 'keeper-home-'))
    const state = join(home, '.local', 'state', 'keeper')
    await mkdir(state, { recursive: true })
    await mkdir(join(home, 'tmp'))
    for (const [path, mode] of [
      [home, 0o755],
      [state, 0o555],
      [join(home, 'tmp'), 0o777],
    ] as const)
      await chmod(path, mode)
    const source = `
      import { Keeper } from '@keeper/sdk'
      const who = { cluster: 'push', role: 'room', instance: 'r', endpoints: ['${server.endpoint}'] }
      const keeper = await Keeper.join(who)
      await keeper.config('push/room')
      await keeper.leave()`
    const isRoot = process.getuid?.() === 0
    const env = { PATH: process.env.PATH, HOME: home, TMPDIR: join(home, 'tmp') }
    const options = { cwd: folder, env, ...(isRoot && { uid: 65_534, gid: 65_534 }) }
    const { stderr } = await run(process.execPath, ['--input-type=module', '--eval', source], options)
    const files = await readdir(join(home, 'tmp'), { recursive: true })
    await rm(home, { recursive: true })
    server.close()
    expect([stderr, files.filter((file) => file.endsWith('.last-good'))]).toEqual(['', [expect.any(String)]])
  })

  /** A service that is told to end by SIGTERM: how it ended, what it printed, and what its keeper was told. */
  async function ended(service: string, then = async (_child) => {}) {
    const keeper = new MemoryKeeper()
    const left: string[] = []
    const server = await wireServer((peer) => {
      const handler = keeper.attach(peer)
      const onFrame: typeof handler.onFrame = (frame) => {
        if (frame.leave) left.push(frame.leave.reason)
        handler.onFrame(frame)
      }
      return { ...handler, onFrame }
    })
    const source = `
      import { Keeper } from '@keeper/sdk'
      const who = { cluster: 'push', role: 'room', endpoints: ['${server.endpoint}'], stateDir: false }
      const join = (instance) => Keeper.join({ ...who, instance, handleSignals: true })
      const pause = (ms) => new Promise((resolve) => setTimeout(resolve, ms))
      ${service}
      console.log('joined')`
    const child = spawn(process.execPath, ['--input-type=module', '--eval', source], { cwd: folder })
    let output = ''
    child.stdout.on('data', (text) => {
      output += text
    })
    await once(child.stdout, 'data')
    child.kill('SIGTERM')
    const [[code, signal]] = await Promise.all([once(child, 'close'), then(child)])
    server.close()
    return { code, signal, left, output }
  }

  test('with handleSignals leaves on SIGTERM, then dies of it', async () => {
    expect(await ended(`await join('a')`)).toMatchObject({ signal: 'SIGTERM', left: ['SIGTERM'] })
  })

  /** A service whose drain ends at a line of input. */
  const draining = `
    const drain = () => (console.log('drains'), new Promise((resolve) => process.stdin.once('data', resolve)))
    const keeper = await join('a')
    await new Promise((start) => keeper.run({ start: () => void setImmediate(start), drain }))`

  test('with handleSignals takes a signal that a wrapper repeats as one, and a later one as the end', async () => {
    const repeated = `${draining}
      const write = console.log
      console.log = (line) => (line === 'drains' && process.kill(process.pid, 'SIGTERM'), write(line))`
    const [twice, later] = await Promise.all([
      ended(repeated, async (child) => {
        await once(child.stdout, 'data')
        child.stdin.write('\n')
      }),
      ended(draining, async (child) => {
        await once(child.stdout, 'data')
        await expect.poll(() => child.kill('SIGINT'), { timeout: 10_000 }).toBe(false)
      }),
    ])
    expect(twice).toMatchObject({ signal: 'SIGTERM', left: ['SIGTERM'] })
    expect(later).toMatchObject({ signal: 'SIGINT', left: [] })
  })

  test('with handleSignals leaves as every instance before it dies', async () => {
    const { signal, left } = await ended(`await Promise.all(['a', 'b', 'c'].map(join))`)
    expect([signal, left]).toEqual(['SIGTERM', ['SIGTERM', 'SIGTERM', 'SIGTERM']])
  })

  test.each([
    ['once, before it joins', (listen: string) => `process.once('SIGTERM', ${listen}); await join('a')`],
    ['once, after it joined', (listen: string) => `await join('a'); process.once('SIGTERM', ${listen})`],
    ['on', (listen: string) => `await join('a'); process.on('SIGTERM', ${listen})`],
  ])('with handleSignals lets a service end in peace that listens too: %s', async (_how, service) => {
    const { code, signal, output } = await ended(service(`() => pause(300).then(() => console.log('closed'))`))
    expect([code, signal, output]).toEqual([0, null, 'joined\nclosed\n'])
  })

  test('knows after a signal that it has left', async () => {
    const { output } = await ended(`
      const keeper = await join('a')
      process.once('SIGTERM', async () => {
        await pause(50)
        const code = await keeper.config('push/room').catch((error) => error.code)
        console.log(code, keeper.status.state)
      })`)
    expect(output).toBe('joined\nE_STOPPED left\n')
  })
})
