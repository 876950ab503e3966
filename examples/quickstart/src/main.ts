// `npm start`: an embedded keeper that watches examples/quickstart/config, and four small services beside it. One of them
// is killed, another takes over, and the killed one starts again as the standby.
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { dirname, join, relative } from 'node:path'
import { fileURLToPath } from 'node:url'
import { type Instance, Keeper, type Peers, silentLogger } from '@keeper/sdk'
import { createLogger, startKeeper } from '@keeper/server/main'
import { Narrator } from '@keeper/server/narrator'
import { createOutput } from '@keeper/server/output'

const home = join(dirname(fileURLToPath(import.meta.url)), '..')
const configDir = process.env.KEEPER_CONFIG_DIR ?? (relative(process.cwd(), join(home, 'config')) || '.')
const rooms = ['room-1', 'room-2']
const registers = ['register-1', 'register-2']

const output = createOutput(false)
const keeper = await startKeeper({
  name: 'n1',
  dataDir: process.env.KEEPER_DATA_DIR ?? join(home, '.keeper'),
  configDir,
  listenClient: { host: '127.0.0.1', port: Number(process.env.KEEPER_CLIENT_PORT ?? 7400) },
  listenPeer: { host: '127.0.0.1', port: 0 },
  listenHttp: { host: '127.0.0.1', port: Number(process.env.KEEPER_HTTP_PORT ?? 7480) },
  logger: createLogger('error', true),
}).catch((error) => {
  output.error([`keeper: ${error.message}`, `        ${error.kind?.fix ?? ''}`])
  process.exit(1)
})
const narrator = new Narrator(keeper, output)
const children = new Map<string, ChildProcess>()
let isEnding = false
// Before anything is started, so that an early signal leaves no process behind.
for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => void end())
void keeper.failed.then(end)
await keeper.published()

narrator.ready(` · ${rooms.length + registers.length} processes`)
output.line(`console http://${keeper.addresses.http}/`)
await Promise.all(rooms.map(start))
await applied(rooms)
await Promise.all(registers.map(start))
await applied(registers)
await killRegister()
output.line(`→ edit ${join(configDir, 'push/room.yaml')}`)

/** Resolves when the process has joined. Until then a process of a killed run may have its name. */
async function start(instance: string): Promise<void> {
  // `end` has stopped the processes it knows and will exit, so the start goes no further.
  if (isEnding) return await new Promise(() => {})
  const script = join(home, `dist/${instance.replace(/-\d+$/, '')}.js`)
  const child = spawn(process.execPath, [script, instance, keeper.addresses.client], {
    stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
  })
  children.set(instance, child)
  await once(child, 'message')
}

/**
 * Kills the register that works; the other one asks the rooms for their users, and answers in its place. Then it starts
 * the killed one again, as an agent or systemd would.
 */
async function killRegister(): Promise<void> {
  const gate = await Keeper.join({
    cluster: 'push',
    role: 'gate',
    instance: 'gate-1',
    endpoints: [keeper.addresses.client],
    stateDir: false,
    logger: silentLogger,
  })
  const found = await gate.discover('push/register')
  const first = await holder(found)
  output.line(
    `  ${first.name.padEnd(11)} says: user-107 is in ${await whereIs('user-107', first)} · killing ${first.name}`,
  )
  children.get(first.name)?.kill('SIGKILL')
  const second = await holder(found, first)
  output.line(`  ${second.name.padEnd(11)} says: user-107 is in ${await whereIs('user-107', second)}`)
  await gate.leave()
  await start(first.name)
  await applied(registers)
  output.line(`  ${first.name.padEnd(11)} started again, and stands by`)
}

/** The register that holds the slot; not `before`. */
function holder(registers: Peers, before?: Instance): Promise<Instance> {
  return new Promise((resolve) => {
    const look = () => {
      const found = registers.pick('any')
      if (!found || found.name === before?.name) return
      stop()
      resolve(found)
    }
    const stop = registers.onChange(look)
    look()
  })
}

async function whereIs(user: string, { addresses }: Instance): Promise<string> {
  return await (await fetch(`http://${addresses.http}/sessions/${user}`)).text()
}

/** Resolves when each of these processes runs the newest of its configs. */
async function applied(instances: readonly string[]): Promise<void> {
  const done = () =>
    instances.every((instance) => {
      const rows = keeper.ledger().filter((row) => row.instance === instance)
      return rows.length > 0 && rows.every((row) => row.current)
    })
  while (!done())
    await new Promise<void>((resolve) => {
      const stop = keeper.onLedgerChange(() => {
        stop()
        resolve()
      })
    })
}

async function end(): Promise<void> {
  isEnding = true
  narrator.stop()
  const alive = [...children.values()].filter(({ exitCode, signalCode }) => exitCode === null && signalCode === null)
  for (const child of alive) child.kill('SIGTERM')
  await Promise.all(alive.map((child) => new Promise((resolve) => child.once('exit', resolve))))
  await keeper.close()
  const failure = keeper.failure()
  if (failure) output.error([`keeper: ${failure.message}`, `        ${failure.kind.fix}`])
  process.exit(failure ? 1 : 0)
}
