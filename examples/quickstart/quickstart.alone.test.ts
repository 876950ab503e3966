import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { cp, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { afterEach, beforeEach, expect, test } from 'vitest'
import { freePort } from '../../keeper/src/transport/testing/free-address.js'
import { blocksFor } from '../../test/docs/tested-blocks.js'
import { keeperCommand } from '../../test/harness/command-line.js'
import { until } from '../../test/harness/keeper-process.js'
import { onTerminal } from '../../test/harness/terminal.js'

const home = import.meta.dirname
const { scripts } = JSON.parse(await readFile(join(home, '../../package.json'), 'utf8'))
const [commands] = blocksFor('README.md', import.meta.filename)
const [, script] = /^npm install && npm (\w+)/.exec(commands)
/** The program that the README's first command runs after the build. */
const main = join(home, '../..', scripts[script].split(' ').at(-1))
let folder: string
let runs: Run[]

/** One `npm start`: the process and all it printed. */
class Run {
  readonly child: ChildProcess
  /** Resolves when it and all its processes have ended, because they share its output. */
  readonly closed: Promise<unknown>
  #text = ''

  constructor(env: Record<string, string> = {}) {
    this.child = spawn(process.execPath, [main], {
      env: {
        ...process.env,
        KEEPER_DATA_DIR: join(folder, 'data'),
        KEEPER_CONFIG_DIR: join(folder, 'config'),
        KEEPER_CLIENT_PORT: port,
        KEEPER_HTTP_PORT: '0',
        KEEPER_STATE_DIR: join(folder, 'state'),
        ...env,
      },
      stdio: ['ignore', 'pipe', 'pipe'],
      detached: true,
    })
    this.closed = once(this.child, 'close')
    for (const stream of [this.child.stdout, this.child.stderr]) {
      stream?.on('data', (chunk) => {
        this.#text += String(chunk)
      })
    }
    runs.push(this)
  }

  get text(): string {
    return this.#text
  }

  /** The first match of `pattern` in what is printed from now or earlier. */
  async says(pattern: RegExp): Promise<RegExpMatchArray> {
    return await until(String(pattern), () => this.#text.match(pattern) ?? false).catch((cause: unknown) => {
      throw new Error(`never said ${pattern}; said:\n${this.#text}`, { cause })
    })
  }

  async end(signal: NodeJS.Signals): Promise<void> {
    if (this.child.exitCode !== null || this.child.signalCode !== null) return
    const exited = once(this.child, 'exit')
    this.child.kill(signal)
    await exited
  }
}

function killGroup(pid: number): void {
  try {
    process.kill(-pid, 'SIGKILL')
  } catch {
    // All have ended.
  }
}

let port = '0'

beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'keeper-quickstart-'))
  await cp(join(home, 'config'), join(folder, 'config'), { recursive: true })
  // a user of the README may have edited it
  await edit(/^maxConnections: .*$/m, 'maxConnections: 1000')
  runs = []
  port = '0'
})

afterEach(async () => {
  for (const run of runs) await run.end('SIGTERM')
  // The processes of a killed run live on until a next run replaces them.
  for (const { child } of runs) killGroup(Number(child.pid))
  await Promise.all(runs.map(({ closed }) => closed))
  await rm(folder, { recursive: true, force: true })
})

const edit = async (from: string | RegExp, to: string) => {
  const file = join(folder, 'config/push/room.yaml')
  await writeFile(file, (await readFile(file, 'utf8')).replace(from, to))
}

test('an edit reaches the process, a mistake is refused with its place, and a restart goes on where it was', async () => {
  const first = new Run()
  await first.says(/keeper n1 ready · config .* · 4 processes/)
  await first.says(/room-1 {6}push\/room r\d+ applied · push\/common r\d+ applied/)
  await first.says(/register-1 {2}push\/common r\d+ applied/)
  await first.says(/→ edit .*push\/room\.yaml/)

  await edit('maxConnections: 1000', 'maxConnections: 2000')
  const [, revision] = await first.says(
    /r(\d+) push\/room {2}\/maxConnections 1000 → 2000 {4}room-1, room-2 applied in \d+ ms {4}2\/2/,
  )

  await edit('maxConnections: 2000', 'maxConnections: lots')
  await first.says(
    new RegExp(
      `refused · .*push/room\\.yaml:4:17 /maxConnections: expected integer, got "lots" · room-1, room-2 stay on r${revision}`,
    ),
  )
  const [, address] = await first.says(/console (http:\S+)/)
  const now = await (await fetch(`${address}v1/console/now`)).text()
  expect(now).toMatch(/"kind":"source-refused"[^}]*room\.yaml:4:17/)
  await edit('maxConnections: lots', 'maxConnections: 2000')
  await first.end('SIGTERM')
  expect(first.child.exitCode).toBe(0)

  const second = new Run()
  await second.says(new RegExp(`room-1 {6}push/room r${revision} applied`))
})

test('a signal during the start leaves no process behind', async () => {
  // The rooms begin only after the signal, so the start goes on while the program waits for their end.
  const slowRooms = join(folder, 'slow-rooms.mjs')
  await writeFile(
    slowRooms,
    `if (process.argv[1].endsWith('room.js'))
      await new Promise((resolve) => {
        process.once('SIGTERM', resolve)
        setInterval(() => {}, 1000)
        console.log(process.argv[2], 'has pid', process.pid)
        process.once('SIGUSR2', () => process.exit())
      })`,
  )
  port = String(await freePort())
  const run = new Run({ NODE_OPTIONS: `--import=${pathToFileURL(slowRooms)}` })
  const rooms = await Promise.all([run.says(/room-1 has pid (\d+)\n/), run.says(/room-2 has pid (\d+)\n/)])
  const ended = run.end('SIGTERM')
  const ledger = () => keeperCommand(['ledger', 'push/room'], { KEEPER_ENDPOINTS: `127.0.0.1:${port}` })
  await expect.poll(async () => (await ledger()).stdout).toMatch(/2\/2/)
  for (const [, pid] of rooms) process.kill(Number(pid), 'SIGUSR2')
  await ended
  expect(run.child.exitCode).toBe(0)
  expect(() => process.kill(-Number(run.child.pid), 0)).toThrow('ESRCH')
})

test('a register is killed, and the other one takes over its slot and its users', async () => {
  const run = new Run()
  const [, killed] = await run.says(/(register-\d) {2}says: user-107 is in room-1 · killing \1/)
  const [, first] = await run.says(new RegExp(`${killed} {2}holds slot 0 under epoch (\\d+)`))
  const heir = killed === 'register-1' ? 'register-2' : 'register-1'
  const [, second] = await run.says(new RegExp(`${heir} {2}holds slot 0 under epoch (\\d+)`))
  expect(Number(second)).toBeGreaterThan(Number(first))
  await run.says(new RegExp(`${heir} {2}has 200 users of 2 rooms`))
  await run.says(new RegExp(`${heir} {2}says: user-107 is in room-1\n`))
})

test('the demo ends healthy with a standby, and status says so on a terminal until an edit is refused', async () => {
  port = String(await freePort())
  const env = { KEEPER_ENDPOINTS: `127.0.0.1:${port}` }
  const status = (...args) => onTerminal(['status', '--check', ...args], { ...env, NO_COLOR: '1' }, { columns: 60 })
  const run = new Run()
  const [, standby] = await run.says(/(register-\d) {2}started again, and stands by\n→ edit/)
  const healthy = await status()
  expect(healthy).toEqual({ code: 0, shown: expect.stringMatching(/^OK: no problems\n.* 4 processes connected\n/s) })
  expect(healthy.shown).not.toContain('flushed')
  expect((await keeperCommand(['ps'], env)).stdout).toMatch(new RegExp(`${standby} .*standby`))
  expect((await keeperCommand(['status'], env)).stdout).toMatch(/^keeper n1 .*\ncluster .* flushed /)

  await edit('maxConnections: 1000', 'maxConnections: lots')
  await run.says(/refused · /)
  const { code, shown } = await status('--verbose')
  expect(code).toBe(1)
  expect(shown).toMatch(/^PROBLEMS: 1 open \(source-refused\)\n.*flushed/s)
  expect(shown.split('\n').filter((line) => line.length > 60 && line.trim().includes(' '))).toEqual([])
})

test('what another shell does is told too: a rollback, by whom and why', async () => {
  port = String(await freePort())
  const run = new Run()
  await run.says(/→ edit/)
  await edit('maxConnections: 1000', 'maxConnections: 2000')
  await run.says(/1000 → 2000 {4}room-1, room-2 applied/)
  const back = ['rollback', 'push/room', '--to', '~1', '--reason', 'too many']
  expect(await keeperCommand(back, { KEEPER_ENDPOINTS: `127.0.0.1:${port}` })).toMatchObject({ code: 0 })
  await run.says(/\/maxConnections 2000 → 1000 {4}room-1, room-2 applied in \d+ ms {4}2\/2 {4}rollback by .+: too many/)
})

test('killed with SIGKILL, the keeper comes back with all it had, and its processes meanwhile run on', async () => {
  port = String(await freePort())
  const first = new Run()
  const [, revision] = await first.says(/room-1 {6}push\/room r(\d+) applied/)
  await first.says(/→ edit/)
  await first.end('SIGKILL')
  await first.says(/room-1 {6}keeper away, running on r\d+/)

  const second = new Run()
  await second.says(new RegExp(`room-1 {6}push/room r${revision} applied`))
  await second.says(/→ edit/)
  await first.says(/room-1 {6}ended: /)
})

test('a process that starts with every keeper down runs on its last good values, and says so', async () => {
  const first = new Run()
  await first.says(/room-1 {6}push\/room r\d+ applied/)
  await first.says(/→ edit/)
  await first.end('SIGTERM')
  const file = (await readdir(join(folder, 'state'))).find((name) => name.includes('.room-1.'))
  const [, endpoint] = /"endpoint":"(.*?)"/.exec(await readFile(join(folder, 'state', file), 'utf8'))
  const alone = spawn(process.execPath, [join(home, 'dist/room.js'), 'room-1', endpoint], {
    env: { ...process.env, KEEPER_STATE_DIR: join(folder, 'state') },
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  let text = ''
  for await (const chunk of alone.stdout) {
    text += String(chunk)
    if (/keeper away, running on r\d+/.test(text)) break
  }
  const exited = once(alone, 'exit')
  alone.kill('SIGTERM')
  await exited
  expect(text).toMatch(/room-1 {6}push\/room r\d+ applied.*\n.*keeper away, running on r\d+/)
})
