/** The socket in an agent's data folder, for `keeper agent ps|logs|stop|start`. Only the agent's user can reach it. */

import { once } from 'node:events'
import { mkdir, open, rm } from 'node:fs/promises'
import { connect, createServer, type Socket } from 'node:net'
import { join } from 'node:path'
import { takeHostLock } from '@keeper/sdk/host-lock'
import { AgentError, codeOf, reasonOf } from '../errors.js'
import { pathOf } from '../permissions/allow-list.js'
import { requireLinux } from '../platform.js'
import type { KeptExit, LogQuestion, Order, Report, Used } from '../protocol.js'

/** A request to the local agent. `path` is `cluster/role/instance`, or the instance alone. */
export type LocalRequest =
  // `exits` is a flag and not a kind, because agents of 0.14.0 treat every unknown kind as `start`.
  | (LogQuestion & { readonly exits?: true })
  // With `link` the answer is a `LocalLink`.
  | { readonly kind: 'ps'; readonly link?: true }
  | { readonly kind: 'shutdown' }
  | { readonly kind: 'stop' | 'start'; readonly path: string }

export type LocalProcess = Omit<Report, 'ended' | 'credential'> & Partial<Used>

/** The answer to `stop` and `start`. `isDismissed`: the keepers no longer place the instance on this host. */
export type LocalOrder = Order & { readonly isDismissed?: boolean }

/** Whether the agent has a session with the keepers, and has got their orders. */
export interface LocalLink {
  readonly isConnected: boolean
}

/** The answer to `exits`, oldest first. */
export interface LocalExits {
  readonly path: string
  readonly exits: readonly KeptExit[]
}

/** Resolves a full path or a short name among a host's paths. Throws E_NOT_FOUND, E_INVALID_ARGUMENT. */
export function pathNamed(host: string, name: string, paths: readonly string[]): string {
  const [found, other] = new Set(paths.filter((path) => path === name || path.endsWith(`/${name}`)))
  if (!found) throw new AgentError('E_NOT_FOUND', `host ${host} has no process ${name}`)
  if (other) throw new AgentError('E_INVALID_ARGUMENT', `${name} is ambiguous: say ${found} or ${other}`)
  return found
}

/** Reads one JSON value, until the peer half-closes the socket. */
async function readJson<Value>(socket: Socket): Promise<Value> {
  const chunks: Buffer[] = []
  await once(
    socket.on('data', (chunk: Buffer) => chunks.push(chunk)),
    'end',
  )
  return JSON.parse(Buffer.concat(chunks).toString())
}

/** Answers requests until the process ends. Rejects with E_DATA_LOCKED when another agent has the folder. */
export async function serveLocally(
  dataDir: string,
  answer: (request: LocalRequest) => Promise<unknown>,
): Promise<void> {
  await mkdir(join(dataDir, 'private'), { recursive: true, mode: 0o700 })
  // A socket's path has at most 108 bytes, so it goes through the folder's descriptor.
  const folder = await open(join(dataDir, 'private'))
  try {
    const { dev, ino } = await folder.stat()
    if (!(await takeHostLock(`keeper-agent-${dev}-${ino}`)))
      throw new AgentError('E_DATA_LOCKED', `another agent uses ${dataDir}`)
    const path = join(pathOf(folder), 'socket')
    await rm(path, { force: true })
    const server = createServer({ allowHalfOpen: true }, (socket) => {
      socket.on('error', () => {})
      void readJson<LocalRequest>(socket)
        .then(answer)
        .then(
          (value) => ({ value }),
          (error: unknown) => ({ code: codeOf(error), message: reasonOf(error) }),
        )
        .then((reply) => socket.end(JSON.stringify(reply)))
    })
    await once(server.listen(path), 'listening')
  } finally {
    await folder.close()
  }
}

type Reply<Answer> = { readonly value: Answer } | Pick<AgentError, 'code' | 'message'>

/** Sends a request to a data folder's agent. Rejects with the agent's error, or with E_NOT_FOUND if none answers. */
export async function askLocally<Answer>(dataDir: string, request: LocalRequest): Promise<Answer> {
  requireLinux()
  let reply: Reply<Answer>
  try {
    const folder = await open(join(dataDir, 'private'))
    const socket = connect(join(pathOf(folder), 'socket')).end(JSON.stringify(request))
    reply = await readJson<Reply<Answer>>(socket).finally(() => folder.close())
  } catch (error) {
    const advice = codeOf(error) === 'EACCES' ? 'run this as the user of the agent' : 'start it, or give its --data-dir'
    throw new AgentError('E_NOT_FOUND', `no agent answers in ${dataDir}: ${advice}`)
  }
  if ('message' in reply) throw new AgentError(reply.code, reply.message)
  return reply.value
}
