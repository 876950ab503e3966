import { isUtf8 } from 'node:buffer'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { batchesOf } from '../../base/lists.js'
import type { Stat } from '../../features/zookeeper/wire.js'
import { Code } from '../../store/tree/types.js'
import { NodeError, ZooKeeperReader } from '../zookeeper/reader.js'
import { type ImportEntry, type ImportSource, nameless, type Skipped } from './item.js'
import { Notes } from './notes.js'
import { droppedOf, type SourceAddress } from './source-address.js'

interface Node {
  readonly path: readonly string[]
  readonly data: Buffer
  readonly stat: Stat
}

/** The top-level node with ZooKeeper's own metadata. */
const metadataNode = 'zookeeper'

/** Reads all znodes below a path. Ephemeral nodes belong to running processes, and are skipped. */
export function openZooKeeper(place: SourceAddress, credentials?: string): ImportSource {
  const client = new ZooKeeperReader(place.hosts, credentials)
  return {
    title: `zookeeper ${place.text}`,
    items: () => walk(client, place),
    notes: new Notes('zookeeperNodes'),
    close: () => client.close(),
  }
}

async function* walk(client: ZooKeeperReader, place: SourceAddress): AsyncIterable<ImportEntry> {
  const top = await read(client, place.path)
  if ('reason' in top) throw new KeeperError('E_NOT_FOUND', `${top.path}: ${top.reason}`, { path: top.path })
  yield* entriesOf(client, top, droppedOf(place))
}

/** Yields a node and its descendants. Children are read in concurrent batches. */
async function* entriesOf(client: ZooKeeperReader, node: Node, dropped: number): AsyncIterable<ImportEntry> {
  const { path, data, stat } = node
  const shown = path.slice(dropped)
  // `owner` is the session of an ephemeral node, and 0 for a persistent one.
  if (stat.owner !== 0n) yield { path: absolute(path), reason: 'ephemeral: it belongs to a process that runs' }
  // A node is a value if it has data or is a leaf. An empty node with children is only a folder.
  else if (shown.length > 0 && (data.length > 0 || stat.children === 0)) yield { path: shown, bytes: data }
  else if (data.length > 0) yield nameless(absolute(path))
  const names = stat.children > 0 ? await namesBelow(client, path) : []
  if ('reason' in names) return yield names
  for (const batch of batchesOf(names, limits.importRequestsAtOnce))
    for (const child of await Promise.all(batch.map((name) => readChild(client, path, name))))
      if ('reason' in child) yield child
      else yield* entriesOf(client, child, dropped)
}

/** Lists a node's children, sorted by bytes, so that two imports of the same tree give the same result. */
const namesBelow = (client: ZooKeeperReader, path: readonly string[]): Promise<Buffer[] | Skipped> =>
  client.getChildren(absolute(path)).then(
    (names) => names.filter((name) => path.length > 0 || name.toString() !== metadataNode).sort(Buffer.compare),
    (error) => skipped(path, error),
  )

async function readChild(client: ZooKeeperReader, parent: readonly string[], name: Buffer): Promise<Node | Skipped> {
  const path = [...parent, name.toString()]
  return isUtf8(name) ? read(client, path) : { path: absolute(path), reason: 'its name is not UTF-8' }
}

const read = (client: ZooKeeperReader, path: readonly string[]): Promise<Node | Skipped> =>
  client.getData(absolute(path)).then(
    (node) => ({ path, ...node }),
    (error) => skipped(path, error),
  )

/** Explains why one node is skipped. Rethrows the errors that must end the import. */
function skipped(path: readonly string[], error: unknown): Skipped {
  if (!(error instanceof NodeError)) throw error
  return { path: absolute(path), reason: reasons[error.code] ?? error.message }
}

const absolute = (path: readonly string[]): string => `/${path.join('/')}`

const reasons: Readonly<Record<number, string>> = {
  [Code.noAuth]: 'no permission to read it: set ZOOKEEPER_AUTH to USER:PASSWORD',
  [Code.noNode]: 'there is no such node',
}
