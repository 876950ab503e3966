import { randomBytes } from 'node:crypto'
import { parseArgs } from 'node:util'
import { Keeper } from '@keeper/sdk'
import { KeeperClient } from '../../keeper/src/cli/client/client.js'
import { give, pause, positive, progress } from './report.js'
import { Cluster } from './subjects/cluster.js'
import { keeperBlueprint } from './subjects/keeper.js'
import { withScratch } from './subjects/scratch.js'
import { table } from './table.js'

const help = `npm run bench -- pauses [OPTIONS]

How long other clients wait at the most while one deletes many keys, reads them, or has history compacted, in a cluster
of three keepers. The others write and read one key after the other, one client at each keeper. Beside it the same
without any of that, and the memory of all three keepers at its highest.

  --keys N          keys of --bytes each (100000)
  --bytes N         bytes of a value (100)
  --json FILE       the figures as JSON, beside the table
  --output json     the figures as JSON instead of the table

Examples:
  npm run bench -- pauses
  npm run bench -- pauses --keys 1000000`

const idleMs = 5_000
const askTimeoutMs = 120_000
const putsAtOnce = 500

interface Pause {
  readonly during: string
  readonly seconds: number
  readonly longestWriteMs: number
  readonly longestReadMs: number
  readonly memoryMegabytes: number
}

/** The pauses bench. */
export async function pausesBench(argv: readonly string[]): Promise<void> {
  const { values } = parseArgs({
    args: [...argv],
    options: {
      keys: { type: 'string', default: '100000' },
      bytes: { type: 'string', default: '100' },
      json: { type: 'string' },
      output: { type: 'string', default: 'text' },
      help: { type: 'boolean', short: 'h' },
    },
  })
  if (values.help) return console.log(help)
  const [keys, bytes] = [positive('keys', values.keys), positive('bytes', values.bytes)]
  const pauses = await withScratch(async (folder) => {
    const cluster = await Cluster.start(await keeperBlueprint(folder, 3))
    try {
      return await measure(cluster, keys, bytes)
    } finally {
      await cluster.stop()
    }
  })
  await give(values, render(pauses), { options: { keys, bytes }, pauses })
}

async function measure(cluster: Cluster, keys: number, bytes: number): Promise<readonly Pause[]> {
  const { endpoints, compact } = cluster.blueprint
  const keeper = await Keeper.join({ cluster: 'bench', role: 'load', instance: 'busy', endpoints, stateDir: false })
  const client = new KeeperClient(endpoints, { deadlineMs: askTimeoutMs })
  const others = await Promise.all(endpoints.map((endpoint, at) => Other.join(endpoint, at)))
  const pauses: Pause[] = []
  const during = async (name: string, act: () => Promise<unknown>) => {
    progress(name)
    let memory = 0
    const since = performance.now()
    for (const other of others) other.longest()
    const done = act()
    let goesOn = true
    const over = () => {
      goesOn = false
    }
    done.then(over, over)
    while (goesOn) {
      memory = Math.max(memory, await cluster.residentBytes())
      await pause(100)
    }
    await done
    const seconds = (performance.now() - since) / 1_000
    // A request that still waits belongs to this row.
    await Promise.all(others.map((other) => other.round))
    const longest = others.map((other) => other.longest())
    pauses.push({
      during: name,
      seconds,
      longestWriteMs: Math.max(...longest.map(({ write }) => write)),
      longestReadMs: Math.max(...longest.map(({ read }) => read)),
      memoryMegabytes: Math.round(memory / 2 ** 20),
    })
  }
  try {
    progress(`${keys} keys`)
    await fill(keeper, keys, bytes)
    await during('idle', () => pause(idleMs))
    await during(`a read of ${keys} keys`, async () => {
      const { entries } = await keeper.kv.range({ prefix: 'many/' }, { timeoutMs: askTimeoutMs })
      if (entries.length !== keys) throw new Error(`${entries.length} keys were read`)
    })
    await during(`their delete`, async () => {
      const range = { key: Buffer.from('many/'), rangeEnd: Buffer.from('many0') }
      const { txn } = await client.call('kv', 'Txn', { txn: { success: [{ delete: range }] } })
      const deleted = Number(txn?.results[0]?.delete?.deleted)
      if (deleted !== keys) throw new Error(`${deleted} keys were deleted`)
    })
    await during('a compaction, and 5 s after it', async () => {
      await compact?.()
      await pause(idleMs)
    })
    return pauses
  } finally {
    client.close()
    await Promise.all([keeper, ...others].map((one) => one.leave()))
  }
}

async function fill({ kv }: Keeper, keys: number, bytes: number): Promise<void> {
  const nameOf = (at: number) => `many/${String(at).padStart(9, '0')}`
  for (let from = 0; from < keys; from += putsAtOnce) {
    const puts = Array.from({ length: Math.min(putsAtOnce, keys - from) }, (_, i) => ({
      put: nameOf(from + i),
      value: randomBytes(bytes),
    }))
    await kv.txn({ success: puts })
  }
}

/** A client that writes a key and reads it, again and again, at one keeper. */
class Other {
  readonly #keeper: Keeper
  readonly #key: string
  /** The write and the read that are in flight. */
  round: Promise<void> = Promise.resolve()
  #goesOn = true
  #write = 0
  #read = 0

  private constructor(keeper: Keeper, key: string) {
    this.#keeper = keeper
    this.#key = key
  }

  static async join(endpoint: string, at: number): Promise<Other> {
    const instance = `other-${at}`
    const options = { cluster: 'bench', role: 'other', instance, endpoints: [endpoint], stateDir: false } as const
    const other = new Other(await Keeper.join(options), instance)
    void other.#ask()
    return other
  }

  /** The longest waits since it was asked last, milliseconds. */
  longest(): { readonly write: number; readonly read: number } {
    const longest = { write: Math.round(this.#write), read: Math.round(this.#read) }
    this.#write = 0
    this.#read = 0
    return longest
  }

  async leave(): Promise<void> {
    this.#goesOn = false
    await this.#keeper.leave()
  }

  async #ask(): Promise<void> {
    while (this.#goesOn) {
      this.round = this.#writeAndRead()
      await this.round
      await pause(5)
    }
  }

  async #writeAndRead(): Promise<void> {
    const { kv } = this.#keeper
    const begun = performance.now()
    await kv.put(this.#key, 'x', { timeoutMs: askTimeoutMs }).catch(() => {})
    const written = performance.now()
    await kv.get(this.#key, { timeoutMs: askTimeoutMs }).catch(() => {})
    this.#write = Math.max(this.#write, written - begun)
    this.#read = Math.max(this.#read, performance.now() - written)
  }
}

const render = (pauses: readonly Pause[]): string =>
  table(
    ['DURING', 'TOOK', 'LONGEST WRITE', 'LONGEST READ', 'MEMORY'],
    pauses.map((one) => [
      one.during,
      `${one.seconds.toFixed(1)} s`,
      `${one.longestWriteMs} ms`,
      `${one.longestReadMs} ms`,
      `${one.memoryMegabytes} MB`,
    ]),
  )
