/** The HTTP API for applications: unicast, broadcast and status. */

import { randomUUID } from 'node:crypto'
import type { IncomingMessage } from 'node:http'
import type { Instance } from '@keeper/sdk'
import { HttpError, httpServer, nameIn, textOf } from '../shared/http.js'
import type { Message } from '../shared/protocol.js'
import { findSession, keeper, linger, listen, roomOf, rpc, warn } from '../shared/service.js'

const config = await keeper.config('push/center')
const rooms = await keeper.discover('push/room')
const registers = await keeper.discover('push/register')
const savers = await keeper.discover('push/saver')

/** A caller that repeats a request gives the same `id`, so that the phone can tell a copy. */
async function messageOf(query: URLSearchParams, request: IncomingMessage): Promise<Message> {
  const id = query.has('id') ? nameIn(query, 'id') : randomUUID()
  return { id, text: await textOf(request, config.value.textBytesMax) }
}

/** Answers when the message is on disk. If the push fails, the phone's room fetches the message from a saver. */
async function unicast(query: URLSearchParams, request: IncomingMessage): Promise<object> {
  const user = nameIn(query, 'user')
  const message = await messageOf(query, request)
  if (!(await rpc.any(savers, user, 'saver.save', { user, message })))
    throw new HttpError(429, `${user} has too many unread messages`)
  push(user, message).catch(warn)
  return { id: message.id }
}

async function push(user: string, message: Message): Promise<void> {
  const room = roomOf(rooms, await findSession(registers, user))
  if (room) await rpc.call(room, 'room.push', { user, message })
}

/** The answer of each room by its name; null for a room that failed. */
async function askRooms(ask: (room: Instance) => Promise<number>): Promise<Record<string, number | null>> {
  const serving = rooms.all.filter(({ state }) => state === 'active' || state === 'draining')
  return Object.fromEntries(
    await Promise.all(serving.map(async (room) => [room.name, await ask(room).catch(() => null)])),
  )
}

/** Reaches the phones that are connected. It is not stored. */
async function broadcast(query: URLSearchParams, request: IncomingMessage): Promise<object> {
  const message = await messageOf(query, request)
  return { id: message.id, phones: await askRooms((room) => rpc.call(room, 'room.broadcast', { message })) }
}

async function status(query: URLSearchParams): Promise<object> {
  if (!query.has('user')) return { phones: await askRooms((room) => rpc.call(room, 'room.count', null)) }
  const user = nameIn(query, 'user')
  const session = await findSession(registers, user)
  const room = roomOf(rooms, session)
  // A register still has the sessions of a room that crashed, so the room has the last word.
  const isOnline = session && room && (await rpc.call(room, 'room.holds', session))
  return { room: isOnline ? room.name : null, unread: await rpc.any(savers, user, 'saver.count', { user }) }
}

await listen('http', httpServer({ 'POST /unicast': unicast, 'POST /broadcast': broadcast, 'GET /status': status }))
keeper.run({ drain: linger })
