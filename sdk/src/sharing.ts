import { unlessAborted } from './core/timeouts.js'
import type { KeeperParts } from './keeper-parts.js'
import type { ResolvedOptions } from './options.js'

/** A client and how many `Keeper`s of this process use it. */
interface Shared {
  /** Identifies the instance: namespace, cluster, role and instance name. */
  readonly name: string
  readonly parts: Promise<KeeperParts>
  users: number
}

/** The clients that are joining or have joined, keyed by their options. */
const clients = new Map<string, Shared>()

/**
 * Joins, or reuses the client that another module of this process joined with the same options. A second client for
 * the same instance would fence the first.
 */
export async function shareClient(options: ResolvedOptions, join: () => Promise<KeeperParts>): Promise<KeeperParts> {
  const key = keyOf(options)
  for (let other = clients.get(key); other; other = clients.get(key)) {
    const parts = await unlessAborted(other.parts, options.signal).catch(() => undefined)
    options.signal?.throwIfAborted()
    // That client failed or left during the wait, and another may have replaced it.
    if (clients.get(key) !== other) continue
    if (!parts || parts.client.fencedOut) break
    other.users++
    return parts
  }
  return open(key, nameOf(options), join)
}

/** Whether two clients of this process have joined as the same instance with different options. */
export function isNamedTwice(options: ResolvedOptions): boolean {
  const name = nameOf(options)
  return [...clients.values()].filter((shared) => shared.name === name).length > 1
}

function open(key: string, name: string, join: () => Promise<KeeperParts>): Promise<KeeperParts> {
  const forget = () => {
    if (clients.get(key) === shared) clients.delete(key)
  }
  const release = () => {
    if (--shared.users > 0) return false
    forget()
    return true
  }
  const parts = join().then(
    (joined) => ({ ...joined, release }),
    (error: unknown) => {
      forget()
      throw error
    },
  )
  const shared: Shared = { name, parts, users: 1 }
  clients.set(key, shared)
  return parts
}

const nameOf = ({ namespace, cluster, role, instance }: ResolvedOptions): string =>
  JSON.stringify([namespace, cluster, role, instance])

/** The key under which clients are shared. Options that it leaves out, such as `logger`, may differ. */
function keyOf(options: ResolvedOptions): string {
  const { labels, addresses, endpoints, tls, stateDir, lastGoodKey, lastGoodKeyFile, joinTimeoutMs, ttlMs } = options
  const sorted = [Object.entries(labels).sort(), Object.entries(addresses).sort(), [...endpoints].sort()]
  const seal = lastGoodKey ? Buffer.from(lastGoodKey).toString('base64') : lastGoodKeyFile
  const rest = [tls, options.token, stateDir, seal, `${joinTimeoutMs}`, ttlMs]
  return JSON.stringify([nameOf(options), ...sorted, ...rest])
}
