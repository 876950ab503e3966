/** ZooKeeper's snapshot file: a header, the sessions, the ACLs, the nodes with parents first, and an Adler-32 sum. */

import { JuteWriter } from '../../features/zookeeper/wire.js'
import type { Acl, ImportedZnode, Znode } from '../../store/tree/types.js'

export interface SnapshotContent {
  /** The timeout of each session, in milliseconds. */
  readonly sessions: ReadonlyMap<bigint, number>
  /** Parents first, beginning with `/`. */
  readonly nodes: readonly ImportedZnode[]
}

const FORMAT = 2
const DATABASE_ID = -1
/** The end marker. No node has this path in the file, because the root is written as ''. */
const END = '/'
const CONTAINER_OWNER = -(2n ** 63n)
/** The low 40 bits hold the TTL. */
const TTL_OWNER = -(2n ** 56n)
const ADLER_PRIME = 65_521
const PIECE_BYTES = 1024 * 1024

/** The bytes of the file, piece by piece. */
export function* encodeZooKeeperSnapshot(content: SnapshotContent): Generator<Buffer> {
  let [low, high] = [1, 0]
  for (const piece of piecesOf(content)) {
    for (let at = 0; at < piece.length; at++) {
      low = (low + (piece[at] as number)) % ADLER_PRIME
      high = (high + low) % ADLER_PRIME
    }
    yield piece
  }
  yield new JuteWriter()
    .long(high * 2 ** 16 + low)
    .text(END)
    .take()
}

function* piecesOf({ sessions, nodes }: SnapshotContent): Generator<Buffer> {
  const acls = new Map<string, { readonly id: number; readonly acl: Acl }>()
  const aclIds = nodes.map(({ node: { acl } }) => {
    const key = JSON.stringify(acl)
    const known = acls.get(key) ?? { id: acls.size + 1, acl }
    acls.set(key, known)
    return known.id
  })
  const to = new JuteWriter().raw(Buffer.from('ZKSN')).int(FORMAT).long(DATABASE_ID)
  to.list([...sessions], ([id, timeoutMs]) => to.id(id).int(timeoutMs))
  to.list([...acls.values()], ({ id, acl }) => to.long(id).acl(acl))
  for (const [at, { path, node, data }] of nodes.entries()) {
    to.text(path === '/' ? '' : path).buffer(data)
    to.long(aclIds[at] as number)
    to.long(node.czxid).long(node.mzxid).long(node.ctime).long(node.mtime)
    // On disk, `cversion` counts only creates.
    to.int(node.version).int(node.creates).int(node.aversion).id(ownerOf(node)).long(node.pzxid)
    if (to.length >= PIECE_BYTES) yield to.take()
  }
  yield to.text(END).take()
}

/** The `ephemeralOwner` field, in which ZooKeeper also marks container and TTL nodes. */
function ownerOf({ lifetime, owner, ttlMs }: Znode): bigint {
  if (lifetime === 'container') return CONTAINER_OWNER
  return lifetime === 'ttl' ? TTL_OWNER + BigInt(ttlMs) : owner
}
