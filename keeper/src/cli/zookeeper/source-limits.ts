/**
 * Compares the limits of the source with those of the keepers. It measures the source as a client, because most
 * ensembles do not answer `conf`, and that answer lacks `jute.maxbuffer`.
 */

import { connect } from 'node:net'
import type { InspectTreeResponse__Output as Inspected, MemberPort__Output as Port } from '@keeper/proto'
import { parseHostPort } from '../../base/address.js'
import { briefList } from '../../base/brief-list.js'
import { limits } from '../../base/limits.js'
import { FrameCutter, type JuteReader, Op } from '../../features/zookeeper/wire.js'
import { findingWith, type ImportFinding } from './findings.js'
import { connectRequest, request } from './reader.js'

export interface SourceLimits {
  readonly timeoutMsMin: number
  readonly timeoutMsMax: number
  /** It has answered a request that is one byte too large for the keepers. */
  readonly takesLargerRequests: boolean
}

type Keepers = Pick<Inspected, 'ports' | 'unreachable'>

const INT32_MAX = 2 ** 31 - 1
/** The xid, the type, the path `/` and the watch flag. */
const EXISTS_BYTES = 14

const withPort = ({ ports }: Keepers): Port[] => ports.filter(({ requestBytesMax }) => requestBytesMax > 0)

/** The largest request that every keeper takes; undefined if none has named its limit. */
export function requestBytesOf(keepers: Keepers): number | undefined {
  const all = withPort(keepers).map(({ requestBytesMax }) => requestBytesMax)
  return all.length > 0 ? Math.min(...all) : undefined
}

/** Measures the limits of one server of the source. Undefined if the server refuses a session or times out. */
export async function measureSource(server: string, keepers: Keepers): Promise<SourceLimits | undefined> {
  try {
    const longest = await probe(server, INT32_MAX, EXISTS_BYTES)
    // A server that refuses the request closes the connection, so the session must be one that soon expires.
    const shortest = await probe(server, 1, (requestBytesOf(keepers) ?? limits.zkFrameBytesMax - 1) + 1)
    return {
      timeoutMsMax: longest.timeoutMs,
      timeoutMsMin: shortest.timeoutMs,
      takesLargerRequests: shortest.isAnswered,
    }
  } catch {
    return undefined
  }
}

/** Opens a session, sends one read of this size, and closes the session. Rejects if it gets no session, or times out. */
async function probe(
  server: string,
  askedMs: number,
  bytes: number,
): Promise<{ readonly timeoutMs: number; readonly isAnswered: boolean }> {
  const signal = AbortSignal.timeout(limits.importTimeoutMs)
  const socket = connect({ ...parseHostPort(server), signal })
  const chunks: AsyncIterator<Buffer> = socket[Symbol.asyncIterator]()
  const frames = new FrameCutter()
  /** Undefined once the server has closed the connection. */
  const next = async (): Promise<JuteReader | undefined> => {
    while (!frames.hasFrame(0, limits.zkFrameBytesMax)) {
      const { value } = await chunks.next().catch(() => ({ value: undefined }))
      signal.throwIfAborted()
      if (!value) return undefined
      frames.push(value)
    }
    return frames.take()
  }
  try {
    socket.write(connectRequest(0, askedMs).end().take())
    const granted = await next()
    granted?.int() // The protocol's version.
    const timeoutMs = granted?.int() ?? 0
    if (timeoutMs <= 0) throw new Error('the session was refused')
    const read = request(1, Op.exists).text('/').boolean(false)
    socket.write(
      read
        .raw(Buffer.alloc(bytes - EXISTS_BYTES))
        .end()
        .take(),
    )
    const isAnswered = (await next()) !== undefined
    if (isAnswered) {
      socket.write(request(2, Op.closeSession).end().take())
      await next()
    }
    return { timeoutMs, isAnswered }
  } finally {
    socket.destroy()
  }
}

const seconds = (ms: number): string => `${ms / 1000}s`

/** The limits that clients of `root` would find tighter on some keeper, and those that could not be compared. */
export function limitFindings(root: string, source: SourceLimits | undefined, keepers: Keepers): ImportFinding[] {
  const unknown = (why: string): ImportFinding => findingWith('limits-unknown', root, why)
  const serving = withPort(keepers)
  const names = (ports: readonly Port[]): string => briefList(ports.map(({ member }) => member).sort())
  const findings: ImportFinding[] = []
  const portless = keepers.ports.filter((port) => !serving.includes(port))
  if (portless.length > 0) findings.push(findingWith('no-port', root, `${names(portless)} would not serve it`))
  if (keepers.unreachable.length > 0) findings.push(unknown(`${briefList(keepers.unreachable)} did not answer`))
  if (!source) return [...findings, unknown('the source did not grant a further session')]

  const shorter = serving.filter(({ timeoutMsMax }) => timeoutMsMax < source.timeoutMsMax)
  if (shorter.length > 0) {
    const least = seconds(Math.min(...shorter.map(({ timeoutMsMax }) => timeoutMsMax)))
    const facts = `the source grants sessions of up to ${seconds(source.timeoutMsMax)}, and ${names(shorter)} only ${least}`
    const option = `--zookeeper-max-timeout ${seconds(Math.min(source.timeoutMsMax, limits.zkTimeoutOptionMsMax))}`
    findings.push(findingWith('max-timeout', root, `${facts}; start each keeper with ${option}`))
  }
  const other = serving.find(({ timeoutMsMin }) => timeoutMsMin !== source.timeoutMsMin)
  if (other) {
    const facts = `the shortest session has ${seconds(source.timeoutMsMin)} in the source, and ${seconds(other.timeoutMsMin)} on Keeper`
    findings.push(findingWith('min-timeout', root, facts))
  }
  if (source.takesLargerRequests && serving.length > 0) {
    const least = requestBytesOf(keepers)
    const smallest = serving.filter(({ requestBytesMax }) => requestBytesMax === least)
    const facts = `the source takes larger nodes and requests than the ${least} bytes of ${names(smallest)}`
    findings.push(findingWith('max-request', root, facts))
  }
  return findings
}
