/** What every service begins with. Its agent says who it is and where it listens. */

import { once } from 'node:events'
import type { Server } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { type Instance, Keeper, type Peers } from '@keeper/sdk'
import { endpointOf } from './channel.js'
import type { Session } from './protocol.js'
import { Rpc } from './rpc.js'

export const keeper: Keeper = await Keeper.join({ handleSignals: true })
export const self: Keeper['self'] = keeper.self
export const zone: string = self.labels.zone ?? ''
export const rpc: Rpc = new Rpc(await keeper.config('push/common'), { zone })

/** Listens on a port that the role file names. */
export async function listen(port: string, server: Server): Promise<void> {
  const address = self.addresses[port]
  if (address === undefined) throw new Error(`the role file has no port named ${port}`)
  await once(server.listen({ backlog: 4096, ...endpointOf(address) }), 'listening')
}

/** The drain of a service without state: nobody picks it any more, but calls may still be on their way. */
export const linger = (): Promise<void> => sleep(500)

let warnedMs = 0

/** Logs at most one error a second, because a dead peer fails thousands of calls. */
export function warn(error: Error): void {
  if (Date.now() - warnedMs < 1_000) return
  warnedMs = Date.now()
  console.error(new Date().toISOString(), error.message)
}

export function findSession(registers: Peers, user: string): Promise<Session | undefined> {
  const { holder } = registers.slot(user)
  return rpc.call(holder, 'register.find', { epoch: holder?.slot?.epoch ?? 0, user })
}

/** Looks among all rooms, because one that drains still has phones. */
export const roomOf = (rooms: Peers, session: Session | undefined): Instance | undefined =>
  rooms.all.find(({ name }) => name === session?.room)
