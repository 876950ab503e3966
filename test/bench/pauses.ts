import { randomBytes } from 'node:crypto'
import { parseArgs } from 'node:util'
import { until } from '../harness/keeper-process.js'
import { type BulkClient, bulkPrefix, openEtcdBulk, openKeeperBulk, putsAtOnce } from './clients/bulk.js'
import type { BenchClient, ClientKind } from './clients/client.js'
import { openClient } from './clients/open.js'
import { give, oneOf, pause, positive, progress } from './report.js'
import { subjects } from './subjects/all.js'
import { Cluster } from './subjects/cluster.js'
import { withScratch } from './subjects/scratch.js'
import { table } from './table.js'

const help = `npm run bench -- pauses [OPTIONS]

How long other clients wait at the most while one deletes many keys, reads them, or has history compacted, in a cluster
of three members, beside etcd when installed. That client is at the leader. The others write and read one key after the
other, one client at each member, and repeat a call that fails. Beside it the same without any of that, and the memory of
all three members at its highest. Keeper's SDK reads the keys in pages, and etcd's client in one request.

  --only NAMES      of keeper, etcd, separated by commas (both)
  --keys N          keys of --bytes each (100000)
  --bytes N         bytes of a value (100)
  --json FILE       the figures as JSON, beside the table
  --output json     the figures as JSON instead of the table

Examples:
  npm run bench -- pauses
  npm run bench -- pauses --keys 1000000`

const idleMs = 5_000
const askTimeoutMs = 120_000
const restMs = 5
const members = 3

interface Pause {
  readonly kind: ClientKind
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
      only: { type: 'string', default: 'keeper,etcd' },
      keys: { type: 'string', default: '100000' },
      bytes: { type: 'string', default: '100' },
      json: { type: 'string' },
      output: { type: 'string', default: 'text' },
      help: { type: 'boolean', short: 'h' },
    },
  })
  if (values.help) return console.log(help)
  const [keys, bytes] = [positive('keys', values.keys), positive('bytes', values.bytes)]
  for (const name of values.only.split(',')) oneOf('only', name, ['keeper', 'etcd'])
  const pauses: Pause[] = []
  for (const [, make] of subjects({ only: values.only, members })) {
    await withScratch(async (folder) => {
      const cluster = await Cluster.start(await make(folder))
      pauses.push(...(await measure(cluster, keys, bytes).finally(() => cluster.stop())))
    })
  }
  await give(values, render(pauses), { options: { keys, bytes }, pauses })
}

async function measure(cluster: Cluster, keys: number, bytes: number): Promise<readonly Pause[]> {
  const { kind, endpoints, compact } = cluster.blueprint
  const openBulk = kind === 'etcd' ? openEtcdBulk : openKeeperBulk
  const bulk = await openBulk(endpoints[await cluster.settled()] as string)
  const others = await Promise.all(endpoints.map((endpoint, at) => Other.join(kind, endpoint, `other-${at}`)))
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
      kind,
      during: name,
      seconds,
      longestWriteMs: Math.max(...longest.map(({ write }) => write)),
      longestReadMs: Math.max(...longest.map(({ read }) => read)),
      memoryMegabytes: Math.round(memory / 2 ** 20),
    })
  }
  try {
    progress(`${kind}: ${keys} keys`)
    await fill(bulk, keys, bytes)
    await during('idle', () => pause(idleMs))
    await during(`a read of ${keys} keys`, async () => {
      const read = await bulk.readAll()
      if (read !== keys) throw new Error(`${read} keys were read`)
    })
    await during(`their delete`, async () => {
      const deleted = await bulk.deleteAll()
      if (deleted !== keys) throw new Error(`${deleted} keys were deleted`)
    })
    await during('a compaction, and 5 s after it', async () => {
      await compact?.()
      await pause(idleMs)
    })
    return pauses
  } finally {
    await Promise.all([bulk, ...others].map((one) => one.close()))
  }
}

async function fill(bulk: BulkClient, keys: number, bytes: number): Promise<void> {
  const nameOf = (at: number) => `${bulkPrefix}${String(at).padStart(9, '0')}`
  for (let from = 0; from < keys; from += putsAtOnce) {
    const puts = Array.from({ length: Math.min(putsAtOnce, keys - from) }, (_, i) => ({
      key: nameOf(from + i),
      value: randomBytes(bytes),
    }))
    await bulk.putAll(puts)
  }
}

/** A call that times out must not shorten the wait, so it is repeated. */
const answered = (call: () => Promise<void>): Promise<boolean> =>
  until(
    'an answer',
    () =>
      call().then(
        () => true,
        () => false,
      ),
    askTimeoutMs,
    restMs,
  )

/** A client that writes a key and reads it, again and again, at one member. */
class Other {
  readonly #client: BenchClient
  readonly #key: string
  /** The write and the read that are in flight. */
  round: Promise<void> = Promise.resolve()
  #goesOn = true
  #write = 0
  #read = 0

  private constructor(client: BenchClient, key: string) {
    this.#client = client
    this.#key = key
  }

  static async join(kind: ClientKind, endpoint: string, name: string): Promise<Other> {
    const other = new Other(await openClient(kind, [endpoint], name), name)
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

  async close(): Promise<void> {
    this.#goesOn = false
    await this.round
    await this.#client.close()
  }

  async #ask(): Promise<void> {
    while (this.#goesOn) {
      this.round = this.#writeAndRead()
      await this.round
      await pause(restMs)
    }
  }

  async #writeAndRead(): Promise<void> {
    const begun = performance.now()
    await answered(() => this.#client.put(this.#key, Buffer.from('x')))
    const written = performance.now()
    await answered(() => this.#client.get(this.#key))
    this.#write = Math.max(this.#write, written - begun)
    this.#read = Math.max(this.#read, performance.now() - written)
  }
}

const render = (pauses: readonly Pause[]): string =>
  table(
    ['', 'DURING', 'TOOK', 'LONGEST WRITE', 'LONGEST READ', 'MEMORY'],
    pauses.map((one) => [
      one.kind,
      one.during,
      `${one.seconds.toFixed(1)} s`,
      `${one.longestWriteMs} ms`,
      `${one.longestReadMs} ms`,
      `${one.memoryMegabytes} MB`,
    ]),
  )
