import { execFile } from 'node:child_process'
import { existsSync } from 'node:fs'
import { cp, rename } from 'node:fs/promises'
import { join } from 'node:path'
import { parseArgs, promisify } from 'node:util'
import { Keeper, silentLogger } from '@keeper/sdk'
import { KeeperProcess, until, withFolder } from '../harness/keeper-process.js'
import { newestRelease, unpack } from '../harness/older-keeper.js'
import { writeTree } from '../harness/tree.js'
import { commonOptions, give, inTurn, median, positive, progress } from './report.js'
import { table } from './table.js'

const help = `npm run bench -- sdk [--starts 15] [--instances 3000] [--rounds 3] [--output json]

The Node SDK as users install it, in pairs with that of the newest release. Both use one keeper of this tree.

  --starts N     starts of a service, by import and by require: CPU from loading the SDK to a first config, and the memory that this adds
  --instances N  the size of a role in three zones, with one port: CPU of discover, of pick(key) and of pickMany(3, { key })
  --rounds N     how often each SDK discovers that role and picks from it`

const run = promisify(execFile)
const root = join(import.meta.dirname, '../..')
const service = join(import.meta.dirname, 'sdk-service.mjs')
const JOINS_AT_ONCE = 30

type Side = 'own' | 'released'
type Figures = Record<string, number>
type Compared = Record<string, Record<Side | 'ratio', number>>

/** Builds the SDK's package in a built tree, and returns its folder. */
async function packageIn(tree: string): Promise<string> {
  await run(process.execPath, ['scripts/sdk-package/build.mjs'], { cwd: tree })
  return join(tree, 'dist/sdk')
}

/** The package of the newest release, built once by that release's own scripts. */
async function releasedPackage(): Promise<string> {
  const cached = join(root, 'node_modules/.cache', `keeper-sdk-${newestRelease.commit}`)
  if (existsSync(cached)) return cached
  progress(`building ${newestRelease.version}`)
  await withFolder(async (tree) => {
    unpack(newestRelease, tree)
    await run('npm', ['ci', '--prefer-offline', '--no-audit', '--no-fund'], { cwd: tree })
    await cp(await packageIn(tree), `${cached}.draft`, { recursive: true })
  })
  await rename(`${cached}.draft`, cached)
  return cached
}

/** The medians of each figure of `measure`, and of its ratios within a round. */
async function compare(rounds: number, measure: (side: Side) => Promise<Figures>): Promise<Compared> {
  const pairs: Record<Side, Figures>[] = []
  for (let round = 0; round < rounds; round++) {
    const pair: Record<Side, Figures> = { own: {}, released: {} }
    for (const side of inTurn<Side>(['own', 'released'], round)) pair[side] = await measure(side)
    pairs.push(pair)
  }
  const summaryOf = (name: string): Compared[string] => ({
    own: median(pairs.map(({ own }) => Number(own[name]))),
    released: median(pairs.map(({ released }) => Number(released[name]))),
    ratio: median(pairs.map(({ own, released }) => Number(own[name]) / Number(released[name]))),
  })
  return Object.fromEntries(Object.keys(pairs[0]?.own ?? {}).map((name) => [name, summaryOf(name)]))
}

/** Adds `count` active instances of push/room to `joined`. */
async function joinRooms(endpoint: string, count: number, joined: Keeper[]): Promise<void> {
  progress(`${count} instances join`)
  let next = 0
  async function joinNext(): Promise<void> {
    for (let at = next++; at < count; at = next++) {
      const keeper = await Keeper.join({
        cluster: 'push',
        role: 'room',
        instance: `room-${at}`,
        labels: { zone: `zone-${at % 3}` },
        addresses: { tcp: `host-${at}.example:8080` },
        endpoints: [endpoint],
        stateDir: false,
        profiling: false,
        // Thousands of sessions in one process would each measure its event loop.
        program: { usage: () => undefined },
        logger: silentLogger,
      })
      joined.push(keeper)
      keeper.run()
    }
  }
  await Promise.all(Array.from({ length: JOINS_AT_ONCE }, joinNext))
  const peers = await joined[0]?.discover('push/room')
  await until('all are active', () => peers?.all.filter(({ state }) => state === 'active').length === count, 60_000)
}

/** The bench of the Node SDK's start, and of its picks from a large role. */
export async function sdkBench(argv: readonly string[]): Promise<void> {
  const options = {
    starts: { type: 'string', default: '15' },
    instances: { type: 'string', default: '3000' },
    rounds: commonOptions.rounds,
    output: commonOptions.output,
    help: commonOptions.help,
  } as const
  const { values } = parseArgs({ args: [...argv], options })
  if (values.help) return console.log(help)
  const starts = positive('starts', values.starts)
  const instances = positive('instances', values.instances)
  const rounds = positive('rounds', values.rounds)
  const packages = { own: await packageIn(root), released: await releasedPackage() }
  const measured = await withFolder(async (folder) => {
    const configDir = await writeTree(join(folder, 'config'), { 'push/room.yaml': 'maxConnections: 1000' })
    const keeper = await KeeperProcess.start({ dataDir: join(folder, 'data'), configDir })
    let runs = 0
    async function figuresOf(side: Side, entry: string, ...args: string[]): Promise<Figures> {
      // A new folder has no last good values, so the first config comes from the keeper.
      const env = { KEEPER_ENDPOINTS: keeper.endpoint, KEEPER_STATE_DIR: join(folder, `state-${runs++}`) }
      const { stdout } = await run(process.execPath, [service, join(packages[side], entry), ...args], { env })
      return JSON.parse(stdout)
    }
    const rooms: Keeper[] = []
    try {
      const imported = await compare(starts, (side) => figuresOf(side, 'dist/index.js'))
      const required = await compare(starts, (side) => figuresOf(side, 'dist/cjs/index.cjs'))
      await joinRooms(keeper.endpoint, instances, rooms)
      const role = await compare(rounds, (side) => figuresOf(side, 'dist/index.js', 'push/room'))
      return { imported, required, role }
    } finally {
      await Promise.all(rooms.map((room) => room.leave()))
      await keeper.kill('SIGKILL')
    }
  })
  const rows = Object.entries(measured).flatMap(([group, figures]) =>
    Object.entries(figures).map(([name, { own, released, ratio }]) => [
      `${group} ${name}`,
      own.toFixed(1),
      released.toFixed(1),
      ratio.toFixed(2),
    ]),
  )
  await give(values, table(['WHAT', 'THIS TREE', newestRelease.version, 'RATIO'], rows), { instances, ...measured })
}
