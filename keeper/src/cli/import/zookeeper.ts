import { isUtf8 } from 'node:buffer'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import type { Stat } from '../../features/zookeeper/wire.js'
import { Code } from '../../store/tree/types.js'
import { NodeError, ZooKeeperReader } from '../zookeeper/reader.js'
import { type ImportEntry, type ImportSource, nameless } from './item.js'
import { Notes } from './notes.js'
import { type SourceAddress, startOf } from './source-address.js'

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
    items: () => new Walk(client, startOf(place)).all(),
    notes: new Notes('zookeeperNodes'),
    close: () => client.close(),
  }
}

class Walk {
  readonly #client: ZooKeeperReader
  readonly #root: readonly string[]
  readonly #shown: readonly string[]

  constructor(client: ZooKeeperReader, start: { root: readonly string[]; shown: readonly string[] }) {
    this.#client = client
    this.#root = start.root
    this.#shown = start.shown
  }

  async *all(): AsyncIterable<ImportEntry> {
    const top = await this.#read(this.#root)
    if ('reason' in top)
      throw new KeeperError('E_NOT_FOUND', `${absolute(this.#root)}: ${top.reason}`, { path: absolute(this.#root) })
    yield* this.#node(top)
  }

  /** Yields a node and its descendants. Children are read in concurrent batches. */
  async *#node(node: Node): AsyncIterable<ImportEntry> {
    const { path, data, stat } = node
    const shown = [...this.#shown, ...path.slice(this.#root.length)]
    // `owner` is the session of an ephemeral node, and 0 for a persistent one.
    if (stat.owner !== 0n) yield { path: absolute(path), reason: 'ephemeral: it belongs to a process that runs' }
    // A node is a value if it has data or is a leaf. An empty node with children is only a folder.
    else if (shown.length > 0 && (data.length > 0 || stat.children === 0)) yield { path: shown, bytes: data }
    else if (data.length > 0) yield nameless(absolute(path))
    if (stat.children > 0) yield* this.#below(path)
  }

  async *#below(path: readonly string[]): AsyncIterable<ImportEntry> {
    const names = await this.#names(path)
    if (!Array.isArray(names)) {
      yield names
      return
    }
    for (let at = 0; at < names.length; at += limits.importRequestsAtOnce) {
      const some = names.slice(at, at + limits.importRequestsAtOnce)
      const nodes = await Promise.all(some.map((name) => this.#child(path, name)))
      for (const node of nodes)
        if ('reason' in node) yield node
        else yield* this.#node(node)
    }
  }

  /** Lists a node's children, sorted by bytes, so that two imports of the same tree give the same result. */
  async #names(path: readonly string[]): Promise<Buffer[] | { path: string; reason: string }> {
    try {
      const names = await this.#client.getChildren(absolute(path))
      return names.filter((name) => path.length > 0 || name.toString() !== metadataNode).sort(Buffer.compare)
    } catch (error) {
      return { path: absolute(path), reason: reasonOf(error) }
    }
  }

  async #child(path: readonly string[], name: Buffer): Promise<Node | { path: string; reason: string }> {
    if (!isUtf8(name)) return { path: absolute([...path, name.toString()]), reason: 'its name is not UTF-8' }
    return this.#read([...path, name.toString()])
  }

  async #read(path: readonly string[]): Promise<Node | { path: string; reason: string }> {
    try {
      return { path, ...(await this.#client.getData(absolute(path))) }
    } catch (error) {
      return { path: absolute(path), reason: reasonOf(error) }
    }
  }
}

const absolute = (path: readonly string[]): string => `/${path.join('/')}`

/** The reason for skipping one node. Rethrows errors that must end the import. */
function reasonOf(error: unknown): string {
  if (!(error instanceof NodeError)) throw error
  if (error.code === Code.noAuth) return 'no permission to read it: set ZOOKEEPER_AUTH to USER:PASSWORD'
  return error.code === Code.noNode ? 'there is no such node' : error.message
}
