/** Finds the connected clients that a planned access file would shut out. */

import { limits } from '../../base/limits.js'
import { visible } from '../../base/safe-text.js'
import { type AccessLine, kindOf } from '../../model/records/access.js'
import { MemberCall } from '../../runtime/member-call.js'
import type { Rights } from '../../session/rights.js'
import type { Platform } from '../feature.js'
import type { Credentials } from './credentials.js'
import { hexOf } from './wire.js'

export interface ConnectedClient {
  readonly session: bigint
  readonly client: Credentials
  readonly watched: readonly string[]
}

interface CheckedPort {
  clients(): Iterable<ConnectedClient>
  hasUser(name: string): boolean
}

/** Reduces access lines to the `zk:` names, which are the only ones that matter at the ZooKeeper port. */
const forPort = (lines: readonly AccessLine[]): AccessLine[] =>
  lines.flatMap((line) => {
    // Keep a deny rule (an empty `may`) and a line for all names (no `on`) as they are.
    if (line.may.length === 0 || !line.on) return line
    const on = line.on.filter((name) => kindOf(name) === 'zk')
    return on.length > 0 ? { ...line, on } : []
  })

/** Returns the user of a `sasl:USER` or `digest:USER` line. Only the JAAS file can authenticate such a user. */
const userOf = ({ who, may }: AccessLine): string | undefined =>
  may.length > 0 ? /^(?:sasl|digest):([^:*]+)$/.exec(who)?.[1] : undefined

export class LockoutCheck {
  readonly #platform: Platform
  readonly #call: MemberCall<readonly AccessLine[], string[]>

  constructor(platform: Platform, port: CheckedPort | undefined) {
    this.#platform = platform
    this.#call = new MemberCall(platform.member, 'zookeeper.shut-out', (lines) =>
      port ? [...this.#unknownUsers(port, lines), ...this.#shutOut(port, lines)].map(visible) : [],
    )
  }

  /** Collects the warnings of all members for the planned access lines. */
  async warnings(planned: readonly AccessLine[]): Promise<string[]> {
    const lines = forPort(planned)
    if (this.#platform.member.store.tree.size().sessions === 0 && !lines.some(userOf)) return []
    if (Buffer.byteLength(JSON.stringify(lines)) > limits.peerAnswerBytesMax)
      return ['the access file is too large to find the ZooKeeper clients that it shuts out']
    const { answers, unreachable } = await this.#call.all(lines, limits.peerAskTimeoutMs)
    const unknown = (name: string): string =>
      `${name} did not answer, or is still to be upgraded: this change may shut out its ZooKeeper clients`
    return [...answers.flat(), ...unreachable.map(unknown)]
  }

  close(): void {
    this.#call.close()
  }

  #unknownUsers(port: CheckedPort, lines: readonly AccessLine[]): string[] {
    return lines.flatMap((line) => {
      const user = userOf(line)
      if (user === undefined || port.hasUser(user)) return []
      const other = line.who.startsWith('digest:') ? `, or write ${line.who}:HASH` : ''
      return `${line.who} admits nobody at ${this.#platform.memberName}: add the user to --zookeeper-jaas-file${other}`
    })
  }

  #shutOut(port: CheckedPort, lines: readonly AccessLine[]): string[] {
    const { access, memberName } = this.#platform
    const byPrincipals = new Map<string, Rights>()
    const found: string[] = []
    for (const connected of port.clients()) {
      const { client, session } = connected
      const key = JSON.stringify(client.principals)
      const after = byPrincipals.get(key) ?? access.rightsOf(client.principals, lines)
      byPrincipals.set(key, after)
      const loss = this.#lossOf(connected, after)?.slice(0, 300)
      if (loss)
        found.push(`the ZooKeeper client ${client.name} at ${memberName}, session ${hexOf(session)}, loses ${loss}`)
    }
    const more = found.splice(limits.zkShutOutNamedMax).length
    return more > 0 ? [...found, `${more} more ZooKeeper clients at ${memberName} lose access`] : found
  }

  /** Describes the most serious access that the client would lose. */
  #lossOf({ client, session, watched }: ConnectedClient, after: Rights): string | undefined {
    const lost = (permission: 'read' | 'write', paths: readonly string[]): string | undefined =>
      paths.find((path) => client.may(permission, path) && !client.may(permission, path, after))
    const ephemeral = lost('write', this.#platform.member.store.tree.ephemerals(session))
    if (ephemeral) return `its session and its ephemeral node ${ephemeral}`
    const written = lost('write', client.used('write'))
    if (written) return `write on zk:${written}`
    const read = lost('read', [...watched, ...client.used('read')])
    if (read) return `read on zk:${read}`
    return client.mayAnything() && !client.mayAnything(after) ? 'all access' : undefined
  }
}
