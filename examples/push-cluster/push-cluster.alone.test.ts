import { execFile, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, readFileSync, readlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { keeperCommand } from '../../test/harness/command-line.js'
import { hasGo } from '../../test/harness/go.js'
import { logIn } from './src/demo/phone.js'
import { dial } from './src/shared/channel.js'

const main = join(import.meta.dirname, 'dist/demo/main.js')
const bin = join(import.meta.dirname, '../../keeper/bin/keeper.js')
const node = (...args) => promisify(execFile)(process.execPath, args, { cwd: import.meta.dirname })
const timeout = 200_000

test('the types of the configs are current', async () => {
  await node(bin, 'types', 'config', '--out', 'src/keeper-configs.d.ts', '--check')
  await node(bin, 'types', 'config', '--lang', 'go', '--sdk', '--out', 'go/configs/configs.go', '--check')
})

test('an unknown scene starts nothing and lists the scenes', async () => {
  await expect(node(main, 'kill')).rejects.toMatchObject({
    code: 2,
    stdout: '',
    stderr: expect.stringContaining('kill-leader'),
  })
})

describe.skipIf(spawnSync('redis-server', ['--version']).error || !hasGo)('the push cluster', { timeout }, () => {
  let child
  let closed
  let output = ''
  let screen = ''

  /** The output up to the next prompt. */
  async function answer() {
    await expect.poll(() => output.includes('→ type') || child.exitCode !== null, { timeout }).toBe(true)
    const text = output
    output = ''
    return text
  }

  const shown = (pattern) => pattern.exec(screen)[1]
  const keeper = async (...args) => {
    const ended = await keeperCommand(args, { KEEPER_ENDPOINTS: shown(/KEEPER_ENDPOINTS=(\S+)/) })
    expect(ended.code, ended.stdout + ended.stderr).toBe(0)
    return ended
  }
  const get = async (service, path) =>
    (await fetch(shown(new RegExp(`^${service} +(http://[^/]+)`, 'm')) + path)).json()
  const unicast = async (query, body = 'hello') =>
    (await fetch(`${shown(/^center +(http:\/\/[^/]+)/m)}/unicast?${query}`, { method: 'POST', body })).status

  async function phone(user, region = 'north') {
    const frames = []
    const [{ address }] = await get('dispatcher', `/routes?user=${user}&region=${region}`)
    const line = await logIn(address, user, (frame) => frames.push(frame))
    onTestFinished(() => line.socket.destroy())
    return { line, frames }
  }

  beforeAll(() => {
    child = spawn(process.execPath, [main, '--phones', '200', '--rate', '50', '--go'])
    closed = once(child, 'close')
    for (const stream of [child.stdout, child.stderr]) stream.setEncoding('utf8').on('data', (text) => (output += text))
  })

  afterAll(async () => {
    child.kill()
    await closed
  })

  test('starts, and shows the address of the console', async () => {
    screen = await answer()
    expect(screen).toContain('200 phones are connected')
    expect((await fetch(shown(/^console +(\S+)/m))).headers.get('content-type')).toContain('text/html')
    expect(Object.values((await get('center', '/status')).phones).reduce((a, b) => a + b)).toBe(200)
  })

  async function goRooms() {
    const rooms = (await keeper('ps', 'push/room', '--output', 'json')).stdout
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line))
    return rooms
      .filter(({ instance, pid }) => readlinkSync(`/proc/${pid}/exe`).endsWith(instance))
      .map((room) => room.instance)
  }

  test('two of the rooms are Go programs', async () => {
    expect(await goRooms()).toEqual(['room-0', 'room-3'])
  })

  test.each([
    ['zone-limit', /in sh to guest: full/],
    ['refused-config', /room-0 refused/],
    ['bad-rollout', /went back.*errors/],
    ['kill-register', /sessions from 4 of 4 rooms/],
    ['new-version', /4 rooms ran push-1\.1/],
    // The new version has swapped the kinds, so the first room is a Node program.
    ['refused-config', /room-0 refused/],
    ['kill-leader', /all 200 phones got the broadcast/],
    // A second turn may begin during the scene.
    ['profiling', /a profile of [12] of 4 rooms/],
    ['cut-zone', /all were back in bj/],
  ])('the scene %s has its outcome and loses no acknowledged unicast', async (scene, outcome) => {
    child.stdin.write(`${scene}\n`)
    const text = await answer()
    expect(text).toContain(`\nok ${scene}:`)
    expect(text).toMatch(/^[1-9]\d* unicasts acknowledged.* 0 lost/m)
    expect(text).toMatch(outcome)
  })

  test('the other two rooms are Go programs after the new version', async () => {
    expect(await goRooms()).toEqual(['room-1', 'room-2'])
  })

  test('a dispatcher names near rooms first, at the port of the network, and the other zone on retry', async () => {
    const routes = (query) => get('dispatcher', `/routes?user=a&region=south&${query}`)
    expect(await routes('')).toMatchObject([{ zone: 'sh' }, { zone: 'sh' }, { zone: 'bj' }])
    expect(await routes('failed=sh')).toMatchObject([{ zone: 'bj' }, { zone: 'bj' }])
    expect((await routes('network=telecom'))[0].address).toMatch(/:215\d\d$/)
    expect((await routes('network=mobile'))[0].address).toMatch(/:216\d\d$/)
  })

  test('a message for an offline user outlives a killed Redis, and stays until it is acknowledged', async () => {
    expect(await unicast('user=late&id=m1', '你好\n')).toBe(200)
    process.kill(JSON.parse((await keeper('ps', 'redis-0', '--output', 'json')).stdout).pid, 'SIGKILL')
    await expect.poll(() => get('center', '/status?user=late')).toEqual({ room: null, unread: 1 })
    const { line, frames } = await phone('late')
    await expect.poll(() => frames).toContainEqual({ type: 'unicast', message: { id: 'm1', text: '你好\n' } })
    line.send({ type: 'ack', id: 'm1' })
    await expect.poll(() => get('center', '/status?user=late')).toEqual({ room: expect.any(String), unread: 0 })
  })

  test('a second login ends the first, and a command kicks the second', async () => {
    const [first, second] = [await phone('twice'), await phone('twice', 'south')]
    await expect.poll(() => first.frames).toContainEqual({ type: 'bye', reason: 'replaced' })
    await keeper('cmd', 'coordinator-0', 'kick', '{"user": "twice"}')
    await expect.poll(() => second.frames).toContainEqual({ type: 'bye', reason: 'kicked' })
  })

  test('wrong requests and frames are refused, and the room serves on', async () => {
    expect([await unicast('user='), await unicast('user=a', 'x'.repeat(5_000))]).toEqual([400, 413])
    const { line, frames } = await phone('good')
    for (const text of ['null\n', '{\n', '{"type":"ping"}\n', 'x'.repeat(2 ** 21)]) {
      const socket = dial(`127.0.0.1:${line.socket.remotePort}`).on('error', () => {})
      socket.resume().write(text)
      await expect.poll(() => socket.closed).toBe(true)
    }
    line.send({ type: 'ping' })
    await expect.poll(() => frames).toContainEqual({ type: 'pong' })
  })

  test('a phone that never acknowledges is cut off, and its messages are kept', async () => {
    const configs = shown(/^configs +(.*)/m)
    writeFileSync(join(configs, 'push/saver.yaml'), '{ unreadMax: 1, resendsMax: 1, cutOffMs: 1m }')
    await keeper('apply', configs, '--wait', '100%')
    for (const [id, status] of [
      ['a', 200],
      ['a', 200],
      ['b', 429],
    ])
      expect(await unicast(`user=deaf&id=${id}`)).toBe(status)
    const { frames } = await phone('deaf')
    await expect.poll(() => frames).toContainEqual({ type: 'bye', reason: 'never acknowledges' })
    expect(await get('center', '/status?user=deaf')).toMatchObject({ unread: 1 })
  })

  test('Ctrl-C leaves no process and no file', async () => {
    const { stdout } = await keeper('ps', 'cluster=push', '--output', 'json')
    const pids = stdout
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line).pid)
    const runs = (pid) => existsSync(`/proc/${pid}`) && !/\) Z /.test(readFileSync(`/proc/${pid}/stat`, 'utf8'))
    expect(pids.filter(runs)).toHaveLength(17)
    child.kill('SIGINT')
    expect(await closed).toEqual([0, null])
    await expect.poll(() => pids.filter(runs)).toEqual([])
    expect(existsSync(shown(/start in (.*)/))).toBe(false)
  })
})
