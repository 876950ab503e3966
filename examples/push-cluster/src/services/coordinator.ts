/** Forwards the data of phones to the application that handles its topic, and kicks users. */

import type { Peers } from '@keeper/sdk'
import type { Session, Upstream } from '../shared/protocol.js'
import { findSession, keeper, linger, listen, roomOf, rpc } from '../shared/service.js'

const config = await keeper.config('push/coordinator')
const rooms = await keeper.discover('push/room')
const registers = await keeper.discover('push/register')

let backends = new Map<string, Peers>()
config.onUpdate(
  async ({ topics }) => {
    const next = new Map<string, Peers>()
    for (const [topic, role] of Object.entries(topics)) next.set(topic, await keeper.discover(role))
    backends = next
  },
  { initial: true },
)

async function forward(upstream: Upstream): Promise<void> {
  const backend = backends.get(upstream.topic)
  if (!backend) throw new Error('push/coordinator lists no such topic')
  await rpc.any(backend, upstream.user, 'backend.upstream', upstream)
}

/** Ends the given session, or else the user's current one. False when there is none. */
async function kick(args: { user: string; reason: string; session?: Session }): Promise<boolean> {
  const session = args.session ?? (await findSession(registers, args.user))
  const room = roomOf(rooms, session)
  return session && room ? rpc.call(room, 'room.kick', { session, reason: args.reason }) : false
}

keeper.onCommand<{ user: string }>('kick', ({ user }) => kick({ user, reason: 'kicked' }), {
  description: 'disconnects a user',
  schema: { type: 'object', required: ['user'], properties: { user: { type: 'string' } } },
})

await listen('rpc', rpc.server({ 'coordinator.upstream': forward, 'coordinator.kick': kick }))
await keeper.ready()
keeper.run({ drain: linger })
